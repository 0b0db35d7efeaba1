package dev.quoin.transport.grpcjava;

import dev.quoin.api.transport.UnaryHandler;
import java.nio.ByteBuffer;

/** Delivers the events of a unary call. */
final class UnaryEvents extends CallEvents {
    private final UnaryHandler handler;

    UnaryEvents(JavaCall call, CallMemory memory, UnaryHandler handler) {
        super(call, memory);
        this.handler = handler;
    }

    /** Requests two messages, so that an illegal second one is detected. */
    @Override
    void begin() {
        call.request(2);
    }

    @Override
    public void onMessage(ByteBuffer message) {
        keep(message);
    }

    @Override
    public void onHalfClose() {
        ByteBuffer request = call.isCancelled() ? null : take();
        if (request != null) {
            guard(() -> handler.handle(call, request));
        }
    }

    @Override
    void notifyCancelled() {
        // Nothing to notify: a unary handler polls its call to detect cancellation.
    }
}
