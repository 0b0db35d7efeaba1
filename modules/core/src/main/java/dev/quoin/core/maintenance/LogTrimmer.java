package dev.quoin.core.maintenance;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Meters;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageException;
import dev.quoin.core.tuning.Tuning;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically syncs the store to disk, and compacts the consensus log up to the durable index. A sync is triggered by
 * the elapsed time, the number of applied entries or the number of applied bytes. These triggers bound the log replay
 * after a crash. The backend can also ask for a sync that makes its reads cheaper.
 */
public final class LogTrimmer implements AutoCloseable {
    private static final int INBOX = 16;
    private static final long TICK_NANOS = 100_000_000L;
    /** While nothing is applied, the check interval backs off to this many ticks. */
    private static final int MAX_TICKS = 8;

    private static final long PAUSE_ENDS_AT = 4;

    /**
     * Limits the data that is applied between syncs on a nearly full volume. The limit is 1/16 of the free space, or
     * {@link #MIN_BYTES} if that is larger. The sync then has enough disk space to succeed, so the log can still be
     * compacted.
     */
    private static final long FREE_SPACE_DIVISOR = 16;

    private static final long MIN_BYTES = 1 << 20;

    /**
     * Stretches the sync interval while space is ample. Each sync writes several small files, which would otherwise be
     * most of an idle member's disk writes.
     */
    private static final long AMPLE_INTERVAL_FACTOR = 6;

    /** The retry delay after a sync failed for lack of disk space. */
    private static final long RETRY_NANOS = 500_000_000L;

    /** The time that a member has to step aside after something else has filled its volume. */
    private static final long STEP_ASIDE_NANOS = 2_000_000_000L;

    private static final Logger LOG = LoggerFactory.getLogger(LogTrimmer.class);

    private final StorageBackend backend;
    private final ConsensusNode consensus;
    private final Agent agent;
    private final StoreOptions policy;
    private final Host host;
    private final LongSupplier appliedBytes;
    private final Meters.Histogram syncs;
    private final int burstFactor;
    private long lastSync;
    private long lastBytes;
    private long nextCompactionSync;
    private long seenIndex;
    private int ticks = 1;
    private boolean lacksSpace;
    private long lacksSpaceSince;
    /** True if the last sync failed for lack of disk space. */
    private volatile boolean full;

    /** Creates the trimmer. {@code appliedBytes} supplies the total size of the applied commands. */
    public LogTrimmer(
            Host host,
            StorageBackend backend,
            ConsensusNode consensus,
            LongSupplier appliedBytes,
            StoreOptions policy) {
        this.appliedBytes = appliedBytes;
        this.host = host;
        this.backend = backend;
        this.consensus = consensus;
        this.policy = policy;
        this.burstFactor = Math.max(1, Tuning.of(host.knobs()).burstSyncFactor());
        this.syncs = host.meters()
                .histogram(
                        "quoin_store_sync_duration_seconds",
                        "The duration of the background syncs that make the store durable.",
                        Meters.exponential(0.001, 2, 14));
        this.lastSync = host.clock().nanoTime();
        this.nextCompactionSync = lastSync;
        this.agent = host.startAgent("store-sync", INBOX, () -> {});
    }

    public void start() {
        agent.schedule(TICK_NANOS, this::tick);
    }

    /** Returns true if the last sync found the store's volume full. Thread-safe. */
    public boolean isFull() {
        return full;
    }

    /**
     * Syncs the store after a compaction, and then runs a task. Skips the sync if the volume lacks space, or if another
     * compaction has just had one. Thread-safe.
     */
    public void syncAfterCompaction(Runnable then) {
        boolean accepted = agent.offer(() -> {
            long now = host.clock().nanoTime();
            if (!full && now - nextCompactionSync >= 0 && !isPostponed()) {
                sync();
                nextCompactionSync =
                        host.clock().nanoTime() + policy.syncPause().toNanos();
            }
            then.run();
        });
        if (!accepted) {
            then.run();
        }
    }

    private void tick() {
        if (isDue() && !isPostponed()) {
            sync();
        }
        long applied = backend.appliedIndex();
        ticks = applied == seenIndex ? Math.min(2 * ticks, MAX_TICKS) : 1;
        seenIndex = applied;
        agent.schedule(ticks * TICK_NANOS, this::tick);
    }

    /**
     * Syncs the store. A full disk loses no data, because the log keeps the entries that are not durable in the store.
     */
    private void sync() {
        lastSync = host.clock().nanoTime();
        // Read the byte count before the sync, so that entries applied during this sync count toward the next sync.
        lastBytes = appliedBytes.getAsLong();
        try {
            long durable = backend.sync();
            syncs.observeNanos(host.clock().nanoTime() - lastSync);
            if (full) {
                LOG.info("the store has disk space again");
                full = false;
            }
            consensus.compact(durable);
        } catch (StorageException e) {
            if (e.kind() != StorageException.Kind.FULL) {
                throw e;
            }
            if (!full) {
                LOG.atError()
                        .addKeyValue("error", String.valueOf(e.getMessage()))
                        .log("the store is out of disk space; trying again");
            }
            full = true;
        }
    }

    /**
     * Returns true if a sync that is unlikely to fit must wait. After a failed sync, a backend may block the apply
     * thread, and the writes of this member's clients would then time out although the other members commit them.
     */
    private boolean isPostponed() {
        long now = host.clock().nanoTime();
        if (!lacksSpace) {
            lacksSpaceSince = now;
        }
        lacksSpace = appliedBytes.getAsLong() - lastBytes > backend.roomForDeletions();
        ConsensusStatus status = consensus.status();
        boolean othersContinue =
                status.learner() || status.membership().voters().size() > 2;
        return lacksSpace && othersContinue && now - lacksSpaceSince < STEP_ASIDE_NANOS;
    }

    private boolean isDue() {
        long behind = backend.appliedIndex() - backend.durableIndex();
        long bytes = appliedBytes.getAsLong() - lastBytes;
        long nanos = host.clock().nanoTime() - lastSync;
        if (full) {
            // Only a successful sync ends this state, even if the backend has made everything durable by itself.
            return nanos >= RETRY_NANOS;
        }
        // A compaction's deletions do not advance the index, so they may be unsynced although no entry is.
        if (nanos >= policy.syncPause().toNanos() && backend.wantsSync()) {
            return true;
        }
        if (behind == 0) {
            return false;
        }
        long freeBytes = Math.min(backend.room(), consensus.room());
        long maxBytes = Math.min(policy.syncBytes(), Math.max(MIN_BYTES, freeBytes / FREE_SPACE_DIVISOR));
        if (nanos < policy.syncPause().toNanos() && bytes < PAUSE_ENDS_AT * maxBytes) {
            return false;
        }
        long interval = policy.syncInterval().toNanos() * (maxBytes < policy.syncBytes() ? 1 : AMPLE_INTERVAL_FACTOR);
        // Reaching the entry limit within 1 ms per entry is a burst.
        boolean isBurst = TimeUnit.NANOSECONDS.toMillis(nanos) < policy.syncEntries();
        return behind / (isBurst ? burstFactor : 1) >= policy.syncEntries() || bytes >= maxBytes || nanos >= interval;
    }

    @Override
    public void close() {
        agent.close();
    }
}
