package dev.quoin.ctl.client;

import com.google.protobuf.Message;
import io.grpc.StatusRuntimeException;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** Reads the responses of a server stream one at a time, so a slow reader applies backpressure to the server. */
public final class Answers<R extends Message> {
    private final Iterator<Message> answers;
    private final Class<R> type;

    Answers(Iterator<Message> answers, Class<R> type) {
        this.answers = answers;
        this.type = type;
    }

    /** Returns the next response, or null at the end of the stream. */
    public @Nullable R next() throws RpcException {
        try {
            return answers.hasNext() ? type.cast(answers.next()) : null;
        } catch (StatusRuntimeException e) {
            throw RpcException.of(e.getStatus());
        }
    }
}
