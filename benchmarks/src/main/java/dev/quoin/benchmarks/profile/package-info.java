/** CPU profiling: takes a flight recording of a server's JVM and summarizes it by method and by layer. */
@NullMarked
package dev.quoin.benchmarks.profile;

import org.jspecify.annotations.NullMarked;
