/** Steps that harden a cluster, and steps that prove the result with real requests. */
@NullMarked
package dev.firedrill.operations.hardening;

import org.jspecify.annotations.NullMarked;
