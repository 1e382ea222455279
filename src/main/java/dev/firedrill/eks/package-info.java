/** Operations on an Amazon EKS cluster, through the AWS SDK and the Kubernetes API. */
@NullMarked
package dev.firedrill.eks;

import org.jspecify.annotations.NullMarked;
