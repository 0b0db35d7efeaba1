/**
 * The server side of HTTP/2. Netty reads frames and decodes headers; this package implements connections, streams, flow
 * control and writing. It does not depend on gRPC. Everything runs on the connection's event loop.
 *
 * <p>Netty's {@code Http2ConnectionHandler} is not used: its flow controllers, per-write promises and stream objects
 * cost more than the rest of a small call, and it cannot send a response in one write. Here a request is one object
 * that serves as the stream, the call that the core sees, and the entry in the loop's queue. Response headers use only
 * static and literal fields, so their encoding is constant. Small responses are copied into one chunk, which is cheaper
 * than passing pooled buffers through the channel's queue. Large ones go to the socket without a copy.
 *
 * <p>This package is therefore responsible for HTTP/2 conformance. Every change needs a test that sends raw frames,
 * like the existing ones.
 */
@NullMarked
package dev.quoin.transport.grpc.http2;

import org.jspecify.annotations.NullMarked;
