package dev.quoin.core.rpc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.quoin.api.host.Agent;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.api.transport.StreamHandler;
import dev.quoin.core.memory.HeapLimit;
import dev.quoin.core.response.Resumable;
import dev.quoin.core.response.StreamRefusals;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Counts the open streams of all transports, and refuses a stream if the heap has no space for it. Thread-safe. */
final class OpenStreams {
    /** The estimated heap size of a stream in the transport and in the core, with the wrappers of all stages. */
    private static final int STREAM_BYTES = 1056;
    /** A handler keeps a key as the start of a range, as its end, and as its position. */
    private static final long REQUEST_COPIES = 3;

    private final AtomicLong bytes = new AtomicLong();
    private final HeapLimit.Resource memory;

    private final StreamRefusals refusals;

    OpenStreams(HeapLimit heap, Agent timers) {
        this.refusals = new StreamRefusals(timers);
        this.memory = heap.register("streams", bytes::get);
    }

    /**
     * Opens a stream on a handler, or refuses it.
     *
     * @param keepsRequest true if the stream has one request, which the handler keeps until the stream ends
     */
    CallListener open(Call call, StreamHandler handler, boolean keepsRequest) {
        String refusal = memory.refusal(STREAM_BYTES);
        if (refusal != null) {
            return refusals.refuse(call, refusal);
        }
        bytes.addAndGet(STREAM_BYTES);
        CountedCall counted = new CountedCall(call);
        try {
            return new Listener(counted, handler.open(counted), keepsRequest);
        } catch (RuntimeException | Error e) {
            counted.release();
            throw e;
        }
    }

    /** A stream that is counted until the handler closes it or the client cancels it. */
    private final class CountedCall extends ForwardedCall {
        /** The bytes charged for this stream, or 0 after its end. */
        @GuardedBy("this")
        private long charged = STREAM_BYTES;

        CountedCall(Call call) {
            super(call);
        }

        @Override
        public void close(StatusCode code, String message) {
            release();
            super.close(code, message);
        }

        /** Charges more bytes, and returns null, or else the reason for the refusal. */
        synchronized @Nullable String charge(long more) {
            String refusal = memory.refusal(more);
            if (refusal == null && charged > 0) {
                charged += more;
                bytes.addAndGet(more);
            }
            return refusal;
        }

        synchronized void release() {
            bytes.addAndGet(-charged);
            charged = 0;
        }
    }

    private record Listener(CountedCall call, CallListener handler, boolean keepsRequest)
            implements CallListener, Resumable {
        @Override
        public boolean end(Runnable closing) {
            return Resumable.end(handler, () -> {
                call.release();
                closing.run();
            });
        }

        @Override
        public void onMessage(ByteBuffer message) {
            String refusal = keepsRequest ? call.charge(REQUEST_COPIES * message.remaining()) : null;
            if (refusal == null) {
                handler.onMessage(message);
            } else {
                call.fail(StatusCode.RESOURCE_EXHAUSTED, refusal);
            }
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
