package dev.quoin.backup.upload;

import dev.quoin.api.host.Clock;
import dev.quoin.backup.Checkpoint;
import dev.quoin.backup.DamagedObjectException;
import dev.quoin.backup.Segment;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The state of a leader that appends to a timeline, checks it and schedules bases. After any failure it must be closed.
 * Used by the uploader's thread.
 */
final class UploadSession implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UploadSession.class);
    private static final Duration MAX_UNCONFIRMED = Duration.ofMinutes(1);
    private static final Duration HEAD_INTERVAL = Duration.ofSeconds(10);

    /** Some providers allow 1 write per second to a name. A very short upload interval shortens this pause. */
    private static final Duration HEAD_PAUSE = Duration.ofMillis(1500);

    /** An idle cluster uploads an empty segment after this many intervals. */
    static final int IDLE_INTERVALS = 10;

    /** A base is also due after commands of this multiple of the store's size. That bounds the time of a restore. */
    private static final int LOG_FACTOR = 4;

    private static final long MIN_LOG_BYTES = 1L << 30;

    /** The segment that must be uploaded next. */
    enum Due {
        NONE,
        COMMANDS,
        EMPTY
    }

    private final BackupOptions options;
    private final BackupSource source;
    private final BaseUploader bases;
    private final BackupMeters meters;
    private final Clock clock;
    private final TimelineWriter writer;
    private final ChainCheck chain;
    private final HistoryRecorder history;
    private final boolean followsOtherTimeline;

    private long nextSegmentAt;
    private long nextIdleSegmentAt;
    private long confirmedAt;

    private boolean headDue = true;
    private boolean commandsAfterHead;
    private long headAt;

    private @Nullable CheckpointJob waitingJob;
    private long baseAt;
    private long basePosition;
    private long knownBases;

    /** A base is due until one starts after this segment. */
    private long baseRequestedAfter = -1;

    /** Creates a session. {@code knownBases} is the number of bases that were complete before the choice. */
    UploadSession(
            BackupOptions options,
            BackupSource source,
            BaseUploader bases,
            BackupMeters meters,
            TimelineChooser.Choice choice,
            long knownBases) {
        this.options = options;
        this.source = source;
        this.bases = bases;
        this.meters = meters;
        this.knownBases = knownBases;
        clock = options.host().clock();
        writer = choice.writer();
        chain = new ChainCheck(options, writer);
        history = new HistoryRecorder(writer.timeline(), choice.historyId(), options);
        followsOtherTimeline = choice.followsOtherTimeline();
        basePosition = writer.position();
        nextSegmentAt = clock.nanoTime();
        nextIdleSegmentAt = nextSegmentAt;
        confirmedAt = nextSegmentAt - maxUnconfirmed();
        baseAt = nextSegmentAt;
        headAt = nextSegmentAt - HEAD_INTERVAL.toNanos();
    }

    /** Returns the writer. Thread-safe. */
    TimelineWriter writer() {
        return writer;
    }

    /** Plans bases and hashes, continues the check, and returns the segment that is due. */
    Due advance() throws IOException {
        planJob();
        check();
        long now = clock.nanoTime();
        long pending = writer.pendingBytes();
        if (pending >= TimelineWriter.SEGMENT_BYTES || pending > 0 && now - nextSegmentAt >= 0) {
            return Due.COMMANDS;
        }
        return pending == 0 && now - nextIdleSegmentAt >= 0 ? Due.EMPTY : Due.NONE;
    }

    private void check() throws IOException {
        try {
            if (chain.advance()) {
                headDue = true;
                meters.uploaded(writer);
                history.invalidate();
                for (long segment : writer.timeline().baseRequests()) {
                    // No base could satisfy a request for a segment that does not exist yet.
                    if (segment <= writer.lastNumber()) {
                        baseRequestedAfter = Math.max(baseRequestedAfter, segment);
                    }
                }
            }
        } catch (DamagedObjectException e) {
            writer.trustFrom(writer.lastNumber() + 1);
            history.invalidate();
            meters.damaged(String.valueOf(e.getMessage()));
        }
    }

    private void planJob() throws IOException {
        boolean ready = bases.isReady();
        if (knownBases != bases.completed()) {
            knownBases = bases.completed();
            writer.findBase();
            nextIdleSegmentAt = clock.nanoTime();
        }
        if (!ready || waitingJob != null) {
            return;
        }
        Checkpoint base = writer.base();
        // The monotonic clock counts too, because the base's time is in the future after a clock was ahead.
        boolean baseDue = base == null
                || base.segment() <= baseRequestedAfter
                || clock.nanoTime() - baseAt >= options.baseInterval().toNanos()
                || clock.wallMillis() - base.point().time()
                        >= options.baseInterval().toMillis()
                || writer.position() - basePosition
                        > Math.max(MIN_LOG_BYTES, LOG_FACTOR * source.store().inUseBytes());
        if (baseDue || bases.isHashDue(source.store().inUseBytes())) {
            PinnedState pinned = new PinnedState(source.store(), source.watchdog());
            Checkpoint at = writer.checkpoint(pinned.index(), pinned.revision(), clock.wallMillis());
            waitingJob = new CheckpointJob(
                    writer.timeline(), at, pinned, source.buffer().end(), baseDue);
            bases.hashPlanned();
            long now = clock.nanoTime();
            baseAt = baseDue ? now : baseAt;
            basePosition = baseDue ? writer.position() : basePosition;
            nextSegmentAt = now;
            nextIdleSegmentAt = now;
        }
    }

    /** Uploads a segment, as {@link TimelineWriter#append} does. Returns false if the session must end. */
    boolean append(long completeUntil) throws IOException {
        long began = clock.nanoTime();
        long before = writer.position();
        boolean appended = writer.append(completeUntil);
        if (appended) {
            history.update(source, writer.lastNumber());
        }
        if (!appended || !confirm()) {
            return false;
        }
        if (writer.lastNumber() == 0) {
            meters.timelineStarted(followsOtherTimeline);
            LOG.atLevel(followsOtherTimeline ? Level.WARN : Level.INFO)
                    .addKeyValue("timeline", writer.timeline().name())
                    .addKeyValue("reason", writer.previous().origin())
                    .log("started a new backup timeline");
        }
        if (waitingJob != null && writer.position() >= waitingJob.position()) {
            bases.submit(waitingJob);
            waitingJob = null;
            headDue = true;
        }
        recordHeadIfDue(writer.position() != before);
        if (chain.hasPassed()) {
            meters.uploaded(writer);
        }
        long interval = options.interval().toNanos();
        nextSegmentAt = began + interval;
        nextIdleSegmentAt = began + (completeUntil == 0 || headDue ? 1 : IDLE_INTERVALS) * interval;
        return true;
    }

    /**
     * Replaces the head when the writes pause, and periodically while they continue. Each replacement adds a version in
     * a versioned bucket, and some providers limit the rate of writes to one name.
     */
    private void recordHeadIfDue(boolean hadCommands) throws IOException {
        long now = clock.nanoTime();
        commandsAfterHead |= hadCommands;
        headDue |= commandsAfterHead && (!hadCommands || now - headAt >= HEAD_INTERVAL.toNanos());
        if (headDue
                && now - headAt
                        >= Math.min(HEAD_PAUSE.toNanos(), 2 * options.interval().toNanos())) {
            writer.timeline().recordHead(writer.lastNumber());
            headAt = now;
            headDue = false;
            commandsAfterHead = false;
        }
    }

    /**
     * Checks that the segment that was just written is the last of its timeline. A conditional write also succeeds if
     * another uploader wrote the segment and retention has deleted it since. That takes longer than the retention
     * period, so the check is needed only if the previous one is not recent.
     */
    private boolean confirm() throws IOException {
        long now = clock.nanoTime();
        // Check the wall clock too, because the monotonic clock of a suspended machine stands still.
        Segment written = writer.previous();
        long elapsed =
                Duration.ofMillis(clock.wallMillis() - written.start().time()).toNanos();
        if (now - confirmedAt < maxUnconfirmed() && elapsed < maxUnconfirmed()) {
            return true;
        }
        if (writer.timeline().lastExisting() != writer.lastNumber()) {
            return false;
        }
        confirmedAt = now;
        bases.expireIfDue(writer.timeline());
        return true;
    }

    private long maxUnconfirmed() {
        return Math.min(MAX_UNCONFIRMED.toNanos(), options.retention().toNanos() / 2);
    }

    /** Uploads the commands that were applied so far. */
    void flush() throws IOException {
        long end = source.buffer().end();
        while (writer.position() < end) {
            if (!writer.append(0) || !confirm()) {
                return;
            }
            commandsAfterHead = true;
        }
        if ((headDue || commandsAfterHead) && writer.lastNumber() >= 0) {
            writer.timeline().recordHead(writer.lastNumber());
        }
    }

    /** Releases the view of a job that has not started. */
    @Override
    public void close() {
        if (waitingJob != null) {
            waitingJob.state().close();
            waitingJob = null;
        }
    }
}
