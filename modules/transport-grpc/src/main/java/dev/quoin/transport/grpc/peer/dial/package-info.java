/** Outbound peer connections: message lanes, snapshots and peer RPCs. */
@NullMarked
package dev.quoin.transport.grpc.peer.dial;

import org.jspecify.annotations.NullMarked;
