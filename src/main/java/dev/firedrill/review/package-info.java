/**
 * Reviews the objects of a cluster: access, Pod Security, network policies and capacity, and what a
 * change does to them.
 */
@NullMarked
package dev.firedrill.review;

import org.jspecify.annotations.NullMarked;
