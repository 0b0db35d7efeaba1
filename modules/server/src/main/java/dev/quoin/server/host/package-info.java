/** The production host: threads, clocks, randomness and files. */
@NullMarked
package dev.quoin.server.host;

import org.jspecify.annotations.NullMarked;
