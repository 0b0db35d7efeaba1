package dev.quoin.transport.grpcjava;

import dev.quoin.api.support.ResponseMemory;
import dev.quoin.api.transport.ApiMethod;
import dev.quoin.api.transport.StatusCode;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** Opens the calls of one method. */
record Opener(ApiMethod method, ResponseMemory budget, CallMemory memory)
        implements ServerCallHandler<ByteBuffer, List<ByteBuffer>> {
    @Override
    public ServerCall.Listener<ByteBuffer> startCall(ServerCall<ByteBuffer, List<ByteBuffer>> call, Metadata headers) {
        JavaCall opened = new JavaCall(method, call, headers, budget);
        CallEvents events = switch (method) {
            case ApiMethod.Unary unary -> new UnaryEvents(opened, memory, unary.handler());
            case ApiMethod.Streaming streaming ->
                new StreamEvents(opened, memory, streaming.kind(), streaming.handler());
        };
        opened.onBudget(events::onReady, events::onCancel);
        if (!events.admit(headers)) {
            return events;
        }
        opened.watchDeadline(events::onCancel);
        Optional<String> refusal =
                opened.client().refusal().toCompletableFuture().getNow(null);
        if (refusal != null) {
            begin(opened, events, refusal);
        } else {
            opened.client().refusal().thenAccept(late -> opened.loop().execute(() -> begin(opened, events, late)));
        }
        return events;
    }

    private static void begin(JavaCall call, CallEvents events, Optional<String> refusal) {
        if (refusal.isPresent()) {
            call.close(StatusCode.UNAVAILABLE, refusal.get());
        } else if (!call.isCancelled()) {
            events.begin();
        }
    }
}
