package dev.quoin.transport.http.gateway;

import dev.quoin.api.transport.StatusCode;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;

/** The client side of a stream, as seen by its call. Event loop only. */
interface StreamSink {
    /** Returns true if {@link #announce} must precede a response of several slices. Any thread may call it. */
    default boolean needsLength() {
        return false;
    }

    /** Receives the total length of the next response's slices. */
    default void announce(long length) {}

    /** Sends a slice of a response, which may be its first, its last or both. Takes ownership of the buffer. */
    ChannelFuture send(ByteBuf json, boolean first, boolean last);

    /** Ends the stream, with an error unless the code is {@link StatusCode#OK}. */
    void end(StatusCode code, String message);

    /** Pauses or resumes reading from the client. */
    void setReading(boolean reading);
}
