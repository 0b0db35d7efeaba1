/**
 * The server side of HTTP/2. Netty reads frames and decodes headers; this package implements connections, streams, flow
 * control and writing. The package does not depend on gRPC. Everything runs on the connection's event loop.
 *
 * <p>This package does not use Netty's {@code Http2ConnectionHandler}. That handler's flow controllers, per-write
 * promises and stream objects cost more than the rest of a small call. The handler also cannot send a response in one
 * write.
 *
 * <p>In this package, each request is a single object. That object is the stream, the call that the core sees, and the
 * entry in the loop's queue. Response headers use only static and literal fields, so their encoding is constant. Small
 * responses are copied into one chunk, which is cheaper than passing pooled buffers through the channel's queue. Large
 * responses go to the socket without a copy.
 *
 * <p>Because it replaces Netty's handler, this package is responsible for HTTP/2 conformance. Every change needs a test
 * that sends raw frames, as the existing tests do.
 */
@NullMarked
package dev.quoin.transport.grpc.http2;

import org.jspecify.annotations.NullMarked;
