/** Samples the keys and writes of a user's snapshot or recording, in bounded memory. */
@NullMarked
package dev.quoin.benchmarks.sample;

import org.jspecify.annotations.NullMarked;
