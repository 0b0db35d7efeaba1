package dev.quoin.core.read;

import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Label;
import dev.quoin.api.host.Meters;
import dev.quoin.core.inspect.RequestText;
import dev.quoin.core.kv.RangeQuery;
import dev.quoin.core.store.KeyRange;
import dev.quoin.core.store.Keys;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures the latency of range reads, and logs slow ones. Thread-safe. */
public final class RangeTimes {
    private static final Logger LOG = LoggerFactory.getLogger(RangeTimes.class);

    private final Clock clock;
    private final long slowNanos;
    private final Meters.Histogram succeeded;
    private final Meters.Histogram failed;
    private final Meters.Counter slow;

    /** Registers the metrics. Ranges that take longer than {@code slow} are logged. */
    public RangeTimes(Host host, Duration slow) {
        clock = host.clock();
        slowNanos = slow.toNanos();
        succeeded = histogram(host.meters(), true);
        failed = histogram(host.meters(), false);
        // As in etcd, slow reads and slow writes share this counter.
        this.slow = host.meters()
                .counter(
                        "etcd_server_slow_apply_total",
                        "The total number of slow apply requests (likely overloaded from slow disk).");
    }

    private static Meters.Histogram histogram(Meters meters, boolean success) {
        return meters.histogram(
                "etcd_server_range_duration_seconds",
                "The latency distributions of txn.Range",
                Meters.exponential(0.0001, 2, 20),
                new Label("success", Boolean.toString(success)));
    }

    long begin() {
        return clock.nanoTime();
    }

    void failed(long begun) {
        failed.observeNanos(clock.nanoTime() - begun);
    }

    /** Records a successful range, and logs it if it was slow. */
    void ended(RangeQuery query, long begun, int responseBytes) {
        long nanos = clock.nanoTime() - begun;
        succeeded.observeNanos(nanos);
        if (nanos > slowNanos) {
            slow.increment();
            KeyRange range = query.range();
            byte[] end = range.single() || range.to() == null ? Keys.EMPTY : range.to();
            LOG.atWarn()
                    .addKeyValue("took", millis(nanos))
                    .addKeyValue("expected-duration", millis(slowNanos))
                    .addKeyValue("prefix", "read-only range ")
                    .addKeyValue("request", RequestText.ofRange(range.from(), end))
                    .addKeyValue("response", "size:" + responseBytes)
                    .log("apply request took too long");
        }
    }

    private static String millis(long nanos) {
        long micros = nanos / 1000;
        return micros / 1000.0 + "ms";
    }
}
