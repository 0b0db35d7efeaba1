package dev.quoin.benchmarks.cluster;

import org.HdrHistogram.Histogram;

/**
 * Matches watch events with writes by revision, and records the time from a write's planned time to each event. An
 * event can arrive before the response that reveals the write's revision.
 *
 * <p>A ring holds the latest revisions. An event that is older than the ring is matched with a later write, so its
 * delay is understated. Confined to the event loop.
 */
final class WatchDelays {
    private static final int RING = 1 << 19;
    private static final long UNKNOWN = -1;

    final Histogram nanos = new Histogram(2);

    private final int watchers;
    private final long measuredFrom;
    private final long[] revisions = new long[RING];
    private final long[] plannedTimes = new long[RING];
    private final int[] earlyCounts = new int[RING];
    private final long[] earlyTimes;
    private long missing;

    /** Creates a matcher that records the delays of the writes that were planned at or after {@code measuredFrom}. */
    WatchDelays(int watchers, long measuredFrom) {
        this.watchers = watchers;
        this.measuredFrom = measuredFrom;
        earlyTimes = new long[RING * watchers];
    }

    void written(long revision, long planned) {
        int slot = slot(revision);
        plannedTimes[slot] = planned;
        missing += watchers;
        for (int i = 0; i < earlyCounts[slot]; i++) {
            match(planned, earlyTimes[slot * watchers + i]);
        }
    }

    void received(long revision, long now) {
        int slot = slot(revision);
        if (plannedTimes[slot] != UNKNOWN) {
            match(plannedTimes[slot], now);
        } else if (earlyCounts[slot] < watchers) {
            earlyTimes[slot * watchers + earlyCounts[slot]] = now;
            earlyCounts[slot]++;
        }
    }

    /** Returns the number of events of acknowledged writes that have not arrived. */
    long missing() {
        return missing;
    }

    private void match(long planned, long arrived) {
        missing--;
        if (planned >= measuredFrom) {
            nanos.recordValue(Math.max(0, arrived - planned));
        }
    }

    private int slot(long revision) {
        int slot = (int) (revision % RING);
        if (revisions[slot] < revision) {
            revisions[slot] = revision;
            plannedTimes[slot] = UNKNOWN;
            earlyCounts[slot] = 0;
        }
        return slot;
    }
}
