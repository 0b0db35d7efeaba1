package dev.quoin.core.server;

import com.google.protobuf.Parser;
import dev.quoin.api.transport.Call;
import dev.quoin.core.answer.Decoding;
import dev.quoin.core.caller.Caller;
import dev.quoin.protocol.method.EtcdMethods;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a malformed request before its handler sees it. Some handlers propose the client's bytes without decoding
 * them, and a member exits if it cannot decode a committed entry.
 */
final class WellFormedRequests implements UnaryMethod {
    private final EtcdMethods method;
    private final UnaryMethod handler;

    /** Set at the first call, because initializing the message classes of all methods would slow down startup. */
    private volatile @Nullable Parser<?> parser;

    WellFormedRequests(EtcdMethods method, UnaryMethod handler) {
        this.method = method;
        this.handler = handler;
    }

    @Override
    public void handle(Call call, Caller caller, ByteBuffer request) {
        Decoding.parse(() -> parser().parseFrom(request.duplicate()));
        handler.handle(call, caller, request);
    }

    private Parser<?> parser() {
        Parser<?> known = parser;
        if (known == null) {
            known = method.request().getParserForType();
            parser = known;
        }
        return known;
    }
}
