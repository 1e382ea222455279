/** Scenarios and runs for EKS. */
@NullMarked
package dev.firedrill.eks.run;

import org.jspecify.annotations.NullMarked;
