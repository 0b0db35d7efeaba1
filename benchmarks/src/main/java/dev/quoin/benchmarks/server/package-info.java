/** Starts, monitors and stops the measured servers. Each runs on loopback in its own directory. */
@NullMarked
package dev.quoin.benchmarks.server;

import org.jspecify.annotations.NullMarked;
