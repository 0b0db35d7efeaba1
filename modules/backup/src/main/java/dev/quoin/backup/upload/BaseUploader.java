package dev.quoin.backup.upload;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Meters;
import dev.quoin.backup.Timeline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uploads bases and hashes, and enforces the retention. It has its own thread, so that segments continue meanwhile. A
 * job stays valid if the member loses its leadership, because the timeline already holds the job's history.
 */
final class BaseUploader {
    private static final Logger LOG = LoggerFactory.getLogger(BaseUploader.class);
    private static final int INBOX = 16;
    private static final Duration MAX_BACKOFF = Duration.ofMinutes(5);
    private static final Duration MAX_EXPIRY_INTERVAL = Duration.ofMinutes(10);
    private static final int EXPIRIES_PER_RETENTION = 100;
    private static final int HASHES_PER_BASE = 6;

    /** Each hash reads the whole store. The hashes of one base interval read at most this much, or the store once. */
    private static final long HASHED_BYTES = 12L << 30;

    private final BackupOptions options;
    private final Clock clock;
    private final Agent agent;
    private final BooleanSupplier stopping;
    private final Failures jobFailures;
    private final Failures retentionFailures;
    private final Set<String> checkedTimelines = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean expiring = new AtomicBoolean();
    private final AtomicLong completed = new AtomicLong();
    private final Meters.Gauge foreignTimelines;
    private volatile boolean busy;
    private volatile long notBefore;

    // The uploader's thread owns these times. They outlast its sessions, so that failures do not postpone the work.
    private long hashedAt;
    private long expiryDueAt;

    BaseUploader(BackupOptions options, BooleanSupplier stopping) {
        this.options = options;
        this.clock = options.host().clock();
        this.stopping = stopping;
        this.jobFailures = new Failures("base", options.host(), stopping);
        this.retentionFailures = new Failures("retention", options.host(), stopping);
        this.foreignTimelines = options.host()
                .meters()
                .gauge(
                        "quoin_backup_foreign_timelines",
                        "The number of timelines that belong to an unrelated history.");
        this.notBefore = clock.nanoTime();
        this.hashedAt = notBefore;
        this.expiryDueAt = notBefore;
        this.agent = options.host().startAgent("backup-base", INBOX, () -> {});
    }

    Agent agent() {
        return agent;
    }

    /** Returns the faults of the bases and of the retention. Thread-safe. */
    List<BackupFault> faults() {
        return Stream.of(jobFailures.fault(BackupFault.Kind.BASE), retentionFailures.fault(BackupFault.Kind.RETENTION))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns true if no job is running or has failed recently. */
    boolean isReady() {
        return !busy && clock.nanoTime() - notBefore >= 0;
    }

    /** Returns the number of completed bases. It rises before {@link #isReady} becomes true again. */
    long completed() {
        return completed.get();
    }

    boolean isHashDue(long storeBytes) {
        int hashes = hashesPerBase(storeBytes);
        return hashes > 1
                && clock.nanoTime() - hashedAt >= options.baseInterval().toNanos() / hashes;
    }

    /** Returns the number of hashes in a base interval, including that of the base. */
    static int hashesPerBase(long storeBytes) {
        return Math.clamp(HASHED_BYTES / Math.max(1, storeBytes), 1, HASHES_PER_BASE);
    }

    void hashPlanned() {
        hashedAt = clock.nanoTime();
    }

    /** Runs a job, and closes its view. */
    void submit(CheckpointJob job) {
        busy = true;
        if (!agent.offer(() -> run(job))) {
            job.state().close();
            busy = false;
        }
    }

    private void run(CheckpointJob job) {
        if (jobFailures.attempt(() -> upload(job))) {
            jobFailures.succeeded();
        } else {
            notBefore = clock.nanoTime() + jobFailures.backoffNanos(MAX_BACKOFF);
        }
        busy = false;
    }

    private void upload(CheckpointJob job) throws IOException {
        job.run(options.objects(), stopping, () -> {
            completed.incrementAndGet();
            LOG.atInfo()
                    .addKeyValue("object", job.timeline().baseName(job.at()))
                    .log("uploaded a backup base");
        });
    }

    /** Starts to delete expired objects, unless that is in progress or has happened recently. */
    void expireIfDue(Timeline current) {
        long now = clock.nanoTime();
        if (now - expiryDueAt < 0) {
            return;
        }
        expiryDueAt = now
                + Math.min(MAX_EXPIRY_INTERVAL.toNanos(), options.retention().toNanos() / EXPIRIES_PER_RETENTION);
        if (expiring.compareAndSet(false, true)) {
            continueExpiry(current, clock.wallMillis());
        }
    }

    private void continueExpiry(Timeline current, long now) {
        Runnable step = () -> {
            AtomicBoolean more = new AtomicBoolean();
            if (retentionFailures.attempt(() -> more.set(
                    Retention.run(options, current, now, count -> foreignTimelines.set(count), checkedTimelines)))) {
                retentionFailures.succeeded();
            }
            if (more.get()) {
                continueExpiry(current, now);
            } else {
                expiring.set(false);
            }
        };
        if (stopping.getAsBoolean() || !agent.offer(step)) {
            expiring.set(false);
        }
    }
}
