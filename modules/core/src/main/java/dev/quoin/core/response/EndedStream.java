package dev.quoin.core.response;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.CallListener;
import dev.quoin.protocol.error.EtcdError;
import java.nio.ByteBuffer;

/** The listener for a stream that was rejected when it opened. */
public final class EndedStream implements CallListener {
    static final EndedStream INSTANCE = new EndedStream();

    private EndedStream() {}

    public static CallListener with(Call call, EtcdError error) {
        CallResponses.fail(call, error);
        return INSTANCE;
    }

    public static CallListener with(Call call, RequestException refusal) {
        CallResponses.fail(call, refusal);
        return INSTANCE;
    }

    @Override
    public void onMessage(ByteBuffer message) {
        // No messages were requested.
    }
}
