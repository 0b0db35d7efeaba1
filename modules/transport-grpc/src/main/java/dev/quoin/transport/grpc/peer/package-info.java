/**
 * The peer transport: gRPC streams over HTTP/2. docs/spi/transports.md specifies its contract.
 *
 * <p>Handshakes, peer RPCs and snapshots use Netty's HTTP/2 codec and its child channels, whereas clients are served by
 * the leaner code in {@code http2}. They are infrequent, so the cost per stream does not matter, and child channels
 * provide flow control. Raft messages are frequent, so their connections switch to plain framing after the handshake
 * (package {@code plain}). {@code dial} and {@code accept} implement the two directions and do not depend on each
 * other; {@code stream} holds their shared code.
 */
@NullMarked
package dev.quoin.transport.grpc.peer;

import org.jspecify.annotations.NullMarked;
