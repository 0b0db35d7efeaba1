/** The load generator: workloads, clients, key order and latency measurement. */
@NullMarked
package dev.quoin.benchmarks.load;

import org.jspecify.annotations.NullMarked;
