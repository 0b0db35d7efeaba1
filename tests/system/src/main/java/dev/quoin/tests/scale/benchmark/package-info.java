/**
 * The benchmark {@code benchmarks/bench control-plane}, which compares stores under a real Kubernetes control plane.
 *
 * <p>The speed of a shared machine varies more than the stores differ. The benchmark therefore divides the store's CPU
 * time by the control plane's CPU time in the same phase, and compares stores only within a round.
 */
package dev.quoin.tests.scale.benchmark;
