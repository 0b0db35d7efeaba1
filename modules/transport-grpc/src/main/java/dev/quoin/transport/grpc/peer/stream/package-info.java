/** The code that both ends of a peer stream share: the handshake headers, messages and the HTTP/2 connection. */
@NullMarked
package dev.quoin.transport.grpc.peer.stream;

import org.jspecify.annotations.NullMarked;
