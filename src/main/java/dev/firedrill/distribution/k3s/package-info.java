/** Clusters created by k3s, or by RKE2, which is built from k3s. */
@NullMarked
package dev.firedrill.distribution.k3s;

import org.jspecify.annotations.NullMarked;
