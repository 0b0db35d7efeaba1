package dev.quoin.transport.grpc.http2;

/** Creates the streams that clients open. */
public interface StreamOpener {
    /** Creates a stream for these headers. Called on the event loop. {@link Http2Stream#opened} is called next. */
    Http2Stream open(Http2Connection connection, int streamId, RequestHeaders headers);

    /** Called once on the event loop when a stream has closed. */
    default void ended(Http2Stream stream) {}

    /** Called on the event loop after the connection has written as much as it can. */
    default void flushed(Http2Connection connection) {}

    /** Called on the event loop after the connection has closed. */
    default void closed() {}
}
