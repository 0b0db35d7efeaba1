/**
 * Plain framing for connections that leave HTTP/2 after the handshake. Such a connection carries only one lane, so it
 * has no use for HTTP/2's frames, windows and streams.
 */
@NullMarked
package dev.quoin.transport.grpc.peer.plain;

import org.jspecify.annotations.NullMarked;
