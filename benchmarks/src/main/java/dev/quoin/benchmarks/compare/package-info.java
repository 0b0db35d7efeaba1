/** Runs the same load against several servers in turn and records their resource usage. */
@NullMarked
package dev.quoin.benchmarks.compare;

import org.jspecify.annotations.NullMarked;
