package dev.quoin.core.apply;

import dev.quoin.api.consensus.Entry;
import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Label;
import dev.quoin.api.host.Meters;
import dev.quoin.api.internal.CommitDurations;
import dev.quoin.api.trace.Tracing;
import dev.quoin.core.inspect.RequestText;
import dev.quoin.core.trace.TracedRequests;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures how long it takes to apply each request, to commit each batch, and to send the batch's responses. Logs the
 * slowest request of a slow batch. Used by the apply thread.
 */
public final class ApplyTimes {
    private static final Logger LOG = LoggerFactory.getLogger(ApplyTimes.class);

    private final Clock clock;
    private final Meters meters;
    private final long slowNanos;
    private final Map<Integer, Meters.Histogram> succeeded = new HashMap<>();
    private final Map<Integer, Meters.Histogram> failed = new HashMap<>();
    private final Meters.Histogram applyStage;
    private final Meters.Histogram commits;
    private final Meters.Histogram responseStage;
    private final Meters.Counter slow;
    private final TracedRequests marks;
    private long begun;
    private long mark;
    private long committing;
    private long slowestNanos;
    private @Nullable Entry slowest;

    /**
     * Registers the metrics.
     *
     * @param slow the duration above which a batch is logged
     * @param tracing receives the times of traced requests; null if tracing is off
     */
    public ApplyTimes(Host host, Duration slow, @Nullable Tracing tracing) {
        marks = new TracedRequests(tracing);
        clock = host.clock();
        meters = host.meters();
        slowNanos = slow.toNanos();
        commits = CommitDurations.of(meters);
        applyStage = stage("apply");
        responseStage = stage("answer");
        this.slow = meters.counter(
                "etcd_server_slow_apply_total",
                "The total number of slow apply requests (likely overloaded from slow disk).");
    }

    private Meters.Histogram stage(String name) {
        return meters.histogram(
                "quoin_write_stage_duration_seconds",
                "How long batches of writes spend in the stages queue, log, apply and answer.",
                Meters.exponential(0.0001, 2, 17),
                new Label("stage", name));
    }

    void begin() {
        begun = clock.nanoTime();
        mark = begun;
        slowestNanos = -1;
    }

    /** Records that one request of the batch was applied. */
    void applied(Entry entry, int operation, boolean success) {
        long now = clock.nanoTime();
        long nanos = now - mark;
        mark = now;
        histogram(operation, success).observeNanos(nanos);
        if (nanos > slowestNanos) {
            slowestNanos = nanos;
            slowest = entry;
        }
    }

    /** Records that the last applied request is traced. */
    void marked(byte[] mark, boolean sendsResponse) {
        marks.add(mark, sendsResponse);
    }

    private Meters.Histogram histogram(int operation, boolean success) {
        Map<Integer, Meters.Histogram> histograms = success ? succeeded : failed;
        Meters.Histogram existing = histograms.get(operation);
        if (existing == null) {
            existing = meters.histogram(
                    "etcd_server_apply_duration_seconds",
                    "The latency distributions of v2 apply called by backend.",
                    Meters.exponential(0.0001, 2, 20),
                    new Label("op", OperationNames.of(operation)),
                    new Label("success", Boolean.toString(success)),
                    new Label("version", "v3"));
            histograms.put(operation, existing);
        }
        return existing;
    }

    /** Records that the batch is committed. */
    void committed() {
        long now = clock.nanoTime();
        committing = now - mark;
        mark = now;
        commits.observeNanos(committing);
        applyStage.observeNanos(now - begun);
    }

    /** Records that all responses of the batch were sent. */
    void end(int requests) {
        long now = clock.nanoTime();
        responseStage.observeNanos(now - mark);
        marks.report(begun, mark, now);
        if (now - begun > slowNanos) {
            slow.increment();
            logSlowBatch(now, requests);
        }
        slowest = null;
    }

    private void logSlowBatch(long now, int requests) {
        Entry named = slowest;
        if (named != null) {
            LOG.atWarn()
                    .addKeyValue("took", millis(now - begun))
                    .addKeyValue("expected-duration", millis(slowNanos))
                    .addKeyValue("prefix", "")
                    .addKeyValue("request", RequestText.ofCommand(named.command()))
                    .addKeyValue("requests", requests)
                    .addKeyValue("slowest", millis(slowestNanos))
                    .addKeyValue("carry-out", millis(mark - committing - begun))
                    .addKeyValue("commit", millis(committing))
                    .addKeyValue("answer", millis(now - mark))
                    .log("apply request took too long");
        }
    }

    private static String millis(long nanos) {
        long micros = nanos / 1000;
        return micros / 1000.0 + "ms";
    }
}
