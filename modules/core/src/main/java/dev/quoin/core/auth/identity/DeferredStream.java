package dev.quoin.core.auth.identity;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.StreamHandler;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.Resumable;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A stream that is passed to its handler only after the caller's login has been applied. Until then, the stream
 * receives no messages, because the handler has not requested any. Used on the call's event loop.
 */
public final class DeferredStream implements CallListener, Resumable {
    private final Call call;
    private final StreamHandler handler;
    private @Nullable CallListener opened;
    private boolean halfClosed;
    private boolean cancelled;

    /** Creates a stream that is not yet open. */
    public DeferredStream(Call call, StreamHandler handler) {
        this.call = call;
        this.handler = handler;
    }

    /**
     * Passes the stream to the handler. If the client has already half-closed the stream, also reports the half-close.
     * Does nothing if the stream was cancelled.
     */
    public void open() {
        if (cancelled) {
            return;
        }
        try {
            CallListener listener = handler.open(call);
            opened = listener;
            if (halfClosed) {
                listener.onHalfClose();
            }
        } catch (RuntimeException e) {
            // The transport is not the caller, so it cannot end the stream.
            CallResponses.fail(call, e);
        }
    }

    @Override
    public boolean end(Runnable closing) {
        return Resumable.end(opened, closing);
    }

    @Override
    public void onMessage(ByteBuffer message) {
        if (opened != null) {
            opened.onMessage(message);
        }
    }

    @Override
    public void onHalfClose() {
        halfClosed = true;
        if (opened != null) {
            opened.onHalfClose();
        }
    }

    @Override
    public void onReady() {
        if (opened != null) {
            opened.onReady();
        }
    }

    @Override
    public void onCancel() {
        cancelled = true;
        if (opened != null) {
            opened.onCancel();
        }
    }
}
