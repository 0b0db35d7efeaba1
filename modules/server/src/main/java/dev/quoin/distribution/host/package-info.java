/** The production host: threads, clocks, randomness and files. */
@NullMarked
package dev.quoin.distribution.host;

import org.jspecify.annotations.NullMarked;
