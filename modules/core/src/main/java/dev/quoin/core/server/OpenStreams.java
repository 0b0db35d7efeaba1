package dev.quoin.core.server;

import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.api.transport.StreamHandler;
import dev.quoin.core.answer.EndedStream;
import dev.quoin.core.answer.HeapLimit;
import dev.quoin.core.answer.RequestException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the open streams of all transports, and refuses a stream if the heap has no space for it. Thread-safe. */
final class OpenStreams {
    /** The estimated heap size of a stream in the transport and in the core, in bytes. */
    private static final int STREAM_BYTES = 896;

    private final AtomicLong count = new AtomicLong();
    private final HeapLimit.Resource memory;

    OpenStreams(HeapLimit heap) {
        this.memory = heap.register("streams", () -> count.get() * STREAM_BYTES);
    }

    /** Opens a stream on a handler, or refuses it. */
    CallListener open(Call call, StreamHandler handler) {
        try {
            memory.require(STREAM_BYTES);
        } catch (RequestException e) {
            return EndedStream.with(call, e);
        }
        count.incrementAndGet();
        CountedCall counted = new CountedCall(call);
        try {
            return new Listener(counted, handler.open(counted));
        } catch (RuntimeException | Error e) {
            counted.release();
            throw e;
        }
    }

    /** A stream that is counted until the handler closes it or the client cancels it. */
    private final class CountedCall extends ForwardedCall {
        private final AtomicBoolean released = new AtomicBoolean();

        CountedCall(Call call) {
            super(call);
        }

        @Override
        public void close(StatusCode code, String message) {
            release();
            super.close(code, message);
        }

        void release() {
            if (released.compareAndSet(false, true)) {
                count.decrementAndGet();
            }
        }
    }

    private record Listener(CountedCall call, CallListener handler) implements CallListener {
        @Override
        public void onMessage(ByteBuffer message) {
            handler.onMessage(message);
        }

        @Override
        public void onHalfClose() {
            handler.onHalfClose();
        }

        @Override
        public void onReady() {
            handler.onReady();
        }

        @Override
        public void onCancel() {
            call.release();
            handler.onCancel();
        }
    }
}
