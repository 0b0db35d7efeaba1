/** A real Kubernetes control plane on three members that lose their leader. */
package dev.quoin.tests.scale.kubernetes;
