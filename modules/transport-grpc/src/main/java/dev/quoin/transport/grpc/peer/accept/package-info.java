/** Inbound peer connections: admission, and dispatch of their streams. */
@NullMarked
package dev.quoin.transport.grpc.peer.accept;

import org.jspecify.annotations.NullMarked;
