package dev.quoin.core.rpc;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.api.transport.StreamHandler;
import dev.quoin.core.response.Resumable;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A stream that the member can end at any time. Only one thread at a time may send on a call or close it, but the
 * handler's thread may be sending at that moment. Sending and closing therefore use a lock, which is uncontended at all
 * other times.
 */
final class LeaderBoundCall extends ForwardedCall implements CallListener {
    private final Consumer<LeaderBoundCall> onEnd;
    private @Nullable CallListener handler;
    private boolean ended;
    private boolean responded;

    /**
     * Wraps a call.
     *
     * @param onEnd called once when the stream ends for any reason
     */
    LeaderBoundCall(Call call, Consumer<LeaderBoundCall> onEnd) {
        super(call);
        this.onEnd = onEnd;
    }

    /** Opens the stream on a handler. Called on the event loop. */
    CallListener open(StreamHandler streams) {
        handler = streams.open(this);
        return this;
    }

    /**
     * Ends the stream. Any thread may call this.
     *
     * @param closing closes the call, on its event loop
     * @param sparesResponse true if a stream whose response has begun continues
     * @param isResumed true if the client resumes the stream, and first needs the responses for that
     */
    void abort(Consumer<Call> closing, boolean sparesResponse, boolean isResumed) {
        call.loop().execute(() -> {
            CallListener listener = handler;
            if (listener == null || isResumed && Resumable.end(listener, () -> closeIfOpen(closing, false))) {
                return;
            }
            if (closeIfOpen(closing, sparesResponse)) {
                listener.onCancel();
            }
        });
    }

    private synchronized boolean closeIfOpen(Consumer<Call> closing, boolean sparesResponse) {
        if (ended || responded && sparesResponse) {
            return false;
        }
        closing.accept(this);
        return true;
    }

    @Override
    public synchronized ByteBuffer allocate(int size) {
        responded = true;
        return call.allocate(size);
    }

    private synchronized boolean isOpen() {
        return !ended;
    }

    @Override
    public synchronized void send(ByteBuffer message) {
        if (!ended) {
            responded = true;
            call.send(message);
        }
    }

    @Override
    public synchronized void send(List<ByteBuffer> parts) {
        if (!ended) {
            responded = true;
            call.send(parts);
        }
    }

    @Override
    public synchronized boolean beginLargeMessage(int size) {
        responded = true;
        return ended || call.beginLargeMessage(size);
    }

    @Override
    public synchronized boolean previewLargeMessage(int size) {
        return !ended && call.previewLargeMessage(size);
    }

    @Override
    public void close(StatusCode code, String message) {
        synchronized (this) {
            if (ended) {
                return;
            }
            ended = true;
            call.close(code, message);
        }
        onEnd.accept(this);
    }

    @Override
    public void onMessage(ByteBuffer message) {
        CallListener listener = handler;
        if (listener != null && isOpen()) {
            listener.onMessage(message);
        }
    }

    @Override
    public void onHalfClose() {
        CallListener listener = handler;
        if (listener != null && isOpen()) {
            listener.onHalfClose();
        }
    }

    @Override
    public void onReady() {
        CallListener listener = handler;
        if (listener != null && isOpen()) {
            listener.onReady();
        }
    }

    @Override
    public void onCancel() {
        boolean first;
        synchronized (this) {
            first = !ended;
            ended = true;
        }
        CallListener listener = handler;
        if (listener != null && first) {
            onEnd.accept(this);
            listener.onCancel();
        }
    }

    @Override
    public boolean isCancelled() {
        return !isOpen() || call.isCancelled();
    }
}
