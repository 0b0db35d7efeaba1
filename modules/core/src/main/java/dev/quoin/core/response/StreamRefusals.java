package dev.quoin.core.response;

import dev.quoin.api.host.Agent;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.protocol.method.EtcdMethods;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Refuses the streams for which the member has no capacity. A library's watch stream gets the {@linkplain LimitCodes
 * code} after which it resumes its watches. That error is delayed, because Go's client would otherwise log in and try
 * again 10 times per second. Thread-safe.
 */
public final class StreamRefusals {
    private static final long DELAY_NANOS = 1_000_000_000L;

    /** Bounds the memory of delayed streams, which no account covers. Further ones end at once. */
    private static final int MAX_DELAYED = 1024;

    private final Agent timers;
    private final AtomicInteger delayed = new AtomicInteger();

    public StreamRefusals(Agent timers) {
        this.timers = timers;
    }

    /** Ends a stream that is being opened, and returns its listener. */
    public CallListener refuse(Call call, String text) {
        if (!call.method().equals(EtcdMethods.WATCH.path()) || call.header("user-agent") == null) {
            call.fail(StatusCode.RESOURCE_EXHAUSTED, text);
        } else if (delayed.incrementAndGet() > MAX_DELAYED) {
            end(call, text);
        } else {
            timers.schedule(DELAY_NANOS, () -> end(call, text));
        }
        return EndedStream.INSTANCE;
    }

    private void end(Call call, String text) {
        delayed.decrementAndGet();
        call.loop().execute(() -> LimitCodes.fail(call, text));
    }
}
