package dev.quoin.api.trace;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Traces individual requests through the cluster. Times are in nanoseconds, on the clock of the host that was passed to
 * {@link TracingProvider#open}.
 *
 * <p>Thread: any thread may call any method.
 *
 * <p>Blocks: only {@link #close} does. Spans that cannot be exported fast enough are dropped.
 */
public interface Tracing extends AutoCloseable {
    /** The maximum size of a mark (trace context), in bytes. */
    int MAX_MARK_BYTES = 64;

    /**
     * Decides whether to trace a call that has just arrived.
     *
     * @param method the full method name, such as {@code /etcdserverpb.KV/Put}
     * @param header returns the value of a request header, or null; names are in lower case
     * @return null if the call is not traced
     */
    @Nullable
    TracedCall begin(String method, Function<String, @Nullable String> header);

    /**
     * Records a finished span of a traced call on this member.
     *
     * @param mark the call's trace context, possibly created by another member; an unreadable mark is ignored
     * @param name the span name, such as {@code apply}
     * @param from the start time; {@link #SINCE_MARKED} for the time at which the mark was created
     * @param to the end time
     */
    void part(byte[] mark, String name, long from, long to);

    /**
     * A special start time for {@link #part}. It means that the span started when the mark (the trace context) was
     * created. The caller cannot pass the actual time, because another member may have created the mark.
     */
    long SINCE_MARKED = Long.MIN_VALUE;

    /**
     * Flushes the remaining spans and shuts down. Further calls of any method have no effect.
     *
     * <p>Blocks: for at most 1 s.
     */
    @Override
    void close();
}
