/** Peer discovery and the RPCs between members, apart from the consensus engine's messages. */
@NullMarked
package dev.quoin.core.peer;

import org.jspecify.annotations.NullMarked;
