/** Serves the clients of a stalled or full member through the leader. */
@NullMarked
package dev.quoin.core.relay;

import org.jspecify.annotations.NullMarked;
