package dev.quoin.transport.http.gateway;

import dev.quoin.api.transport.StatusCode;
import io.netty.channel.ChannelFuture;

/** The client side of a stream, as seen by its call. Event loop only. */
interface StreamSink {
    /** Sends a response. */
    ChannelFuture send(String json);

    /** Ends the stream, with an error unless the code is {@link StatusCode#OK}. */
    void end(StatusCode code, String message);

    /** Pauses or resumes reading from the client. */
    void setReading(boolean reading);
}
