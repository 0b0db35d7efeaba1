package dev.quoin.node.check;

import dev.quoin.core.maintenance.CompactionOptions;
import dev.quoin.core.store.KeyRange;
import dev.quoin.core.store.KeyScan;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.KvRecord;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.store.VersionSize;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reports a large store that is mostly history, and that neither the members nor a client compacts. No member tracks
 * the size of the live keys, so a bounded scan measures it, and only once all other conditions hold.
 */
final class CompactionCheck implements Check {
    private static final KeyRange ALL_KEYS = new KeyRange(Keys.EMPTY, null, false);

    /** A store of this size, or of 25% of its quota, is large. */
    private static final long LARGE_BYTES = 256 << 20;

    /** A store of this size is reported after {@link #OVERDUE}. */
    private static final long SIZEABLE_BYTES = 64 << 20;

    /** Exceeds the interval of an hourly job. */
    private static final Duration OVERDUE = Duration.ofMinutes(70);

    /** Exceeds the interval of Kubernetes. It applies to a store that has used half of its quota. */
    private static final Duration URGENT = Duration.ofMinutes(6);

    private static final long MIN_HISTORY_PERCENT = 67;
    private static final int MAX_SCANNED_KEYS = 100_000;
    private static final long MAX_SCANNED_BYTES = 64 << 20;
    private static final long RESCAN_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final MemberFacts facts;
    private final Streaks<Long> unchanged;
    private @Nullable Measurement last;

    private record Measurement(long storeBytes, long liveBytes, long nanoTime) {}

    CompactionCheck(MemberFacts facts) {
        this.facts = facts;
        this.unchanged = new Streaks<>(facts.clock());
    }

    @Override
    public List<Problem> run() {
        long compacted = facts.store().compacted();
        Duration quiet = unchanged.lasted(compacted, true, Duration.ZERO).orElseThrow();
        long size = facts.store().inUseBytes();
        if (!isDue(compacted, quiet, size)) {
            last = null;
            return List.of();
        }
        Measurement measured = measure(size);
        long percent = 100 - CheckText.percent(measured.liveBytes, measured.storeBytes);
        if (percent < MIN_HISTORY_PERCENT) {
            return List.of();
        }
        return List.of(Problem.warning(
                "store",
                "About " + percent + "% of the store is history, and nothing compacts it.",
                "The store holds " + CheckText.bytes(size) + ", of which the current keys take about "
                        + CheckText.bytes(measured.liveBytes) + ". Member " + facts.name()
                        + " has no automatic compaction, and "
                        + (compacted > 0
                                ? "has seen no compaction for " + CheckText.duration(quiet) + "."
                                : "the store has never been compacted."),
                "Set --auto-compaction-retention on all members, for example to 1h. `quoinctl du` shows which prefixes"
                        + " have the history."));
    }

    private boolean isDue(long compacted, Duration quiet, long size) {
        if (!facts.compaction().equals(CompactionOptions.OFF)) {
            return false;
        }
        long quota = facts.quotaBytes().getAsLong() > 0 ? facts.quotaBytes().getAsLong() : Long.MAX_VALUE;
        boolean isLarge = size >= Math.min(LARGE_BYTES, quota / 4);
        return (compacted <= 0 && isLarge)
                || (size >= quota / 2 && quiet.compareTo(URGENT) >= 0)
                || ((isLarge || size >= SIZEABLE_BYTES) && quiet.compareTo(OVERDUE) >= 0);
    }

    private Measurement measure(long size) {
        long now = facts.clock().nanoTime();
        if (last == null
                || Math.abs(size - last.storeBytes) > last.storeBytes / 4
                || now - last.nanoTime > RESCAN_NANOS) {
            last = new Measurement(size, liveBytes(size), now);
        }
        return last;
    }

    private long liveBytes(long size) {
        KvRecord record = new KvRecord();
        long bytes = 0;
        long keys = 0;
        try (StoreView view = facts.store().openView();
                KeyScan scan = view.outlines(ALL_KEYS, view.revision(), false, true)) {
            while (scan.next()) {
                record.read(scan.record());
                bytes += VersionSize.of(record);
                if (++keys == MAX_SCANNED_KEYS || bytes > MAX_SCANNED_BYTES) {
                    long all = view.count(ALL_KEYS, view.revision());
                    // The first keys may be unusually small, so the revisions must confirm that history dominates.
                    boolean hasManyVersions = view.revision() - view.compacted() > 2 * all;
                    return hasManyVersions ? Math.min(size, bytes / keys * all) : size;
                }
            }
        }
        return bytes;
    }
}
