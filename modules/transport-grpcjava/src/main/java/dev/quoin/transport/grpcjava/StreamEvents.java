package dev.quoin.transport.grpcjava;

import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.MethodKind;
import dev.quoin.api.transport.StreamHandler;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Delivers the events of a streaming call. */
final class StreamEvents extends CallEvents {
    private final MethodKind kind;
    private final StreamHandler handler;
    private @Nullable CallListener listener;
    private boolean halfClosed;

    StreamEvents(JavaCall call, CallMemory memory, MethodKind kind, StreamHandler handler) {
        super(call, memory);
        this.kind = kind;
        this.handler = handler;
    }

    @Override
    void begin() {
        guard(() -> listener = handler.open(call));
        if (halfClosed) {
            tell(CallListener::onHalfClose);
        }
    }

    /**
     * Delivers a request to the handler. A server-streaming call allows only one request. For such a call, delivery
     * waits until the client half-closes, which shows that no second request follows.
     */
    @Override
    public void onMessage(ByteBuffer message) {
        if (kind == MethodKind.SERVER_STREAM) {
            keep(message);
            call.request(1);
        } else {
            tell(to -> to.onMessage(message));
        }
    }

    @Override
    public void onHalfClose() {
        halfClosed = true;
        if (kind == MethodKind.SERVER_STREAM) {
            ByteBuffer request = call.isCancelled() ? null : take();
            if (request == null) {
                return;
            }
            tell(to -> to.onMessage(request));
        }
        tell(CallListener::onHalfClose);
    }

    @Override
    public void onReady() {
        super.onReady();
        if (call.wasFull()) {
            tell(CallListener::onReady);
        }
    }

    @Override
    void notifyCancelled() {
        tell(CallListener::onCancel);
    }

    private void tell(Telling telling) {
        CallListener to = listener;
        if (to != null && !call.isEnded()) {
            guard(() -> telling.tell(to));
        }
    }

    private interface Telling {
        void tell(CallListener listener);
    }
}
