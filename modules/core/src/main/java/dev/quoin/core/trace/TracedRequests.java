package dev.quoin.core.trace;

import dev.quoin.api.trace.Tracing;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the traced requests of the batch being applied. Most batches have none. Used by the apply thread. */
public final class TracedRequests {
    private final @Nullable Tracing tracing;
    private final List<byte[]> marks = new ArrayList<>();
    private final List<byte[]> responded = new ArrayList<>();

    /** Creates an empty collection. {@code tracing} is null if tracing is off. */
    public TracedRequests(@Nullable Tracing tracing) {
        this.tracing = tracing;
    }

    /**
     * Records an applied request.
     *
     * @param sendsResponse whether this member sends its response
     */
    public void add(byte[] mark, boolean sendsResponse) {
        if (tracing != null) {
            marks.add(mark);
            if (sendsResponse) {
                responded.add(mark);
            }
        }
    }

    /**
     * Reports the spans of a finished batch. The arguments are the times at which the batch started, was committed, and
     * finished sending its responses.
     */
    public void report(long begun, long stored, long ended) {
        if (tracing == null || marks.isEmpty()) {
            return;
        }
        for (byte[] mark : marks) {
            tracing.part(mark, "log", Tracing.SINCE_MARKED, begun);
            tracing.part(mark, "apply", begun, stored);
        }
        responded.forEach(mark -> tracing.part(mark, "answer", stored, ended));
        marks.clear();
        responded.clear();
    }
}
