/**
 * Reads the CPU, memory and thread usage of a process from Linux's {@code /proc}, without running code in the process.
 */
@NullMarked
package dev.quoin.benchmarks.proc;

import org.jspecify.annotations.NullMarked;
