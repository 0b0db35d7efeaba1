/** A real Kubernetes control plane, and a simulation of the storage calls of a kube-apiserver. */
@NullMarked
package dev.quoin.tests.harness.kubernetes;

import org.jspecify.annotations.NullMarked;
