package dev.quoin.core.cost;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.quoin.api.host.Meters;
import dev.quoin.protocol.cost.DelaySummary;
import java.util.Arrays;

/** Summarizes the delays of one minute. Thread-safe. */
final class DelayWindow implements Meters.Histogram {
    private static final long SLOW_MICROS = 20_000;
    /** Each power of two has 2^3 buckets. */
    private static final int STEP_BITS = 3;

    private static final long MIN_MICROS = 1 << STEP_BITS;
    private static final long MAX_MICROS = Integer.MAX_VALUE;

    @GuardedBy("this")
    private final int[] buckets = new int[bucket(MAX_MICROS) + 1];

    @GuardedBy("this")
    private long count;

    @GuardedBy("this")
    private long maxMicros;

    @GuardedBy("this")
    private long slowCount;

    @GuardedBy("this")
    private long slowMicros;

    private static int bucket(long micros) {
        long bounded = Math.clamp(micros, MIN_MICROS, MAX_MICROS);
        int shift = Long.SIZE - 1 - Long.numberOfLeadingZeros(bounded) - STEP_BITS;
        return (int) (((long) shift << STEP_BITS) + (bounded >> shift) - MIN_MICROS);
    }

    private static long middle(int bucket) {
        int shift = bucket >> STEP_BITS;
        return ((MIN_MICROS + bucket % MIN_MICROS) << shift) + (1L << shift) / 2;
    }

    @Override
    public synchronized void observe(double seconds) {
        long micros = Math.round(seconds * 1e6);
        buckets[bucket(micros)]++;
        count++;
        maxMicros = Math.max(maxMicros, micros);
        if (micros >= SLOW_MICROS) {
            slowCount++;
            slowMicros += micros;
        }
    }

    /** Returns the summary, and begins the next minute if {@code reset} is true. */
    synchronized DelaySummary read(boolean reset) {
        int median = 0;
        for (long seen = buckets[0]; 2 * seen < count; seen += buckets[median]) {
            median++;
        }
        DelaySummary summary = DelaySummary.newBuilder()
                .setCount(count)
                .setMedianMicros(Math.min(middle(median), maxMicros))
                .setMaxMicros(maxMicros)
                .setSlowCount(slowCount)
                .setSlowMicros(slowMicros)
                .build();
        if (reset) {
            Arrays.fill(buckets, 0);
            count = 0;
            maxMicros = 0;
            slowCount = 0;
            slowMicros = 0;
        }
        return summary;
    }
}
