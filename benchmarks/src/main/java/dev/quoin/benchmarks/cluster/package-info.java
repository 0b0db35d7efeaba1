/**
 * Simulates the load of a large Kubernetes cluster at a fixed rate, with values that a real API server has stored.
 * {@code benchmarks/README.md} describes the workload and the measurements.
 */
@NullMarked
package dev.quoin.benchmarks.cluster;

import org.jspecify.annotations.NullMarked;
