package dev.quoin.transport.http.wire;

import io.netty.buffer.ByteBuf;

/** Receives the body of a request. Called on the connection's event loop, one method at a time. */
public interface RequestBody {
    /** Discards the body. The request still completes normally. */
    RequestBody NONE = new RequestBody() {
        @Override
        public void part(ByteBuf bytes) {}

        @Override
        public void end() {}

        @Override
        public void broken() {}
    };

    /** Receives the next bytes, which are valid only during this call. */
    void part(ByteBuf bytes);

    /** Called when the body is complete. */
    void end();

    /** Called if the connection is lost before the response is sent, whether or not the body is complete. */
    void broken();

    /** Called when the connection can accept more output. */
    default void writable() {}

    /**
     * Returns true if the whole body must arrive within a timeout. Returns false if the client may keep streaming the
     * body for as long as the response lasts.
     */
    default boolean isBounded() {
        return true;
    }
}
