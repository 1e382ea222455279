/** A simulated EKS endpoint on a loopback port. */
@NullMarked
package dev.firedrill.eks.simulated;

import org.jspecify.annotations.NullMarked;
