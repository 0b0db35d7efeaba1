/**
 * The peer transport: gRPC streams over HTTP/2. docs/spi/peer-transport.md specifies its contract.
 *
 * <p>Handshakes, peer RPCs and snapshots use Netty's HTTP/2 codec and its child channels. They do not use the leaner
 * {@code http2} package, which serves clients. These operations are infrequent, so the cost per stream does not matter.
 * Child channels also have the advantage of providing flow control. Raft messages are frequent, so their connections
 * switch to plain framing after the handshake (package {@code plain}).
 *
 * <p>The package {@code dial} implements outbound connections, and {@code accept} implements inbound connections.
 * Neither depends on the other; {@code stream} holds their shared code.
 */
@NullMarked
package dev.quoin.transport.grpc.peer;

import org.jspecify.annotations.NullMarked;
