package dev.quoin.core.trace;

import dev.quoin.api.host.Clock;
import dev.quoin.api.trace.TracedCall;
import dev.quoin.api.trace.Tracing;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.caller.CallObserver;
import dev.quoin.core.caller.Caller;
import org.jspecify.annotations.Nullable;

/**
 * Observes one traced call. The call's request carries a trace mark, so that other members can recognize the request as
 * traced.
 */
public final class TracingObserver implements CallObserver {
    private final Tracing tracing;
    private final Clock clock;
    private final TracedCall span;

    private TracingObserver(Tracing tracing, Clock clock, TracedCall span) {
        this.tracing = tracing;
        this.clock = clock;
        this.span = span;
    }

    /** Returns a source that observes the sampled calls, or null if tracing is off. */
    public static CallObserver.@Nullable Source source(@Nullable Tracing tracing, Clock clock) {
        return tracing == null ? null : (call, request) -> begin(tracing, clock, call);
    }

    private static @Nullable CallObserver begin(Tracing tracing, Clock clock, Call call) {
        TracedCall span = tracing.begin(call.method(), call::header);
        return span == null ? null : new TracingObserver(tracing, clock, span);
    }

    @Override
    public Caller tagCaller(Caller caller) {
        return caller.marked(span.mark());
    }

    @Override
    public Runnable waiting(String what, Runnable then) {
        long from = clock.nanoTime();
        return () -> {
            tracing.part(span.mark(), what, from, clock.nanoTime());
            then.run();
        };
    }

    @Override
    public void ended(StatusCode code, String text, long atNanos, long nanos) {
        span.end(code, text);
    }
}
