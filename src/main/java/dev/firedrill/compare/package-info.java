/** The comparison of kubeadm, EKS, k3s and RKE2, from runs. */
@NullMarked
package dev.firedrill.compare;

import org.jspecify.annotations.NullMarked;
