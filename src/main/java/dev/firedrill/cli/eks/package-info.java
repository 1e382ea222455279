/** The commands and options for EKS. */
@NullMarked
package dev.firedrill.cli.eks;

import org.jspecify.annotations.NullMarked;
