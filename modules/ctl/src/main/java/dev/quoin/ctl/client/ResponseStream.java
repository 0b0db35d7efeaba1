package dev.quoin.ctl.client;

import com.google.protobuf.Message;
import io.grpc.StatusRuntimeException;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** Reads the responses of a server stream one at a time, so a slow reader applies backpressure to the server. */
public final class ResponseStream<R extends Message> {
    private final Iterator<Message> responses;
    private final Class<R> type;

    ResponseStream(Iterator<Message> responses, Class<R> type) {
        this.responses = responses;
        this.type = type;
    }

    /** Returns the next response, or null at the end of the stream. */
    public @Nullable R next() throws RpcException {
        try {
            return responses.hasNext() ? type.cast(responses.next()) : null;
        } catch (StatusRuntimeException e) {
            throw RpcException.of(e.getStatus());
        }
    }
}
