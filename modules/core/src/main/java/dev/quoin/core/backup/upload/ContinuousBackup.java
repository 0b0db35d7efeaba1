package dev.quoin.core.backup.upload;

import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.core.backup.Checkpoint;
import dev.quoin.core.backup.DamagedObjectException;
import dev.quoin.core.backup.Segment;
import dev.quoin.core.backup.Timeline;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The uploader. While this member is the leader, it appends to a timeline, checks it and schedules bases. All state
 * belongs to its agent, which runs one step at a time. Each step schedules the next.
 *
 * <p>The {@link State states} have these transitions:
 *
 * <ul>
 *   <li>{@code PROBING} to {@code STANDBY}: the archive enforces conditional writes.
 *   <li>{@code STANDBY} to {@code UPLOADING}: this member leads, has read the end of the archive, and has then passed a
 *       read barrier. It continues the timeline or starts a new one.
 *   <li>{@code UPLOADING} to {@code STANDBY}: the leadership is lost, a call to the archive fails, another uploader has
 *       taken the next segment, or the buffer has lost commands.
 *   <li>Any state to {@code STOPPED}: the member stops. An uploader first uploads its remaining commands.
 * </ul>
 *
 * <p>The invariants are:
 *
 * <ul>
 *   <li>A writer, its check and a waiting job exist only in {@code UPLOADING}. Every failure, including a write with an
 *       unknown outcome, therefore has the same recovery: read the end of the archive again, and continue after the
 *       last command that is found there.
 *   <li>The metrics report a new restorable point only after a {@link ChainCheck} of this writer has passed.
 *   <li>Only the newest timeline of the cluster's own history is continued, so a history has one latest point.
 *   <li>A timeline records its history before it gets a base.
 *   <li>After damage or a change of key, no earlier base is trusted, and a base is due until a new one exists.
 * </ul>
 */
public final class ContinuousBackup implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ContinuousBackup.class);
    private static final int INBOX = 16;
    private static final long MILLIS_PER_SECOND = 1000;
    private static final Duration MAX_TICK = Duration.ofMillis(100);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(4);
    private static final Duration MAX_UNCONFIRMED = Duration.ofMinutes(1);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration HEAD_INTERVAL = Duration.ofSeconds(10);
    private static final Duration MAX_EXPIRY_INTERVAL = Duration.ofMinutes(10);
    private static final Duration CLOCK_WARNING = Duration.ofSeconds(5);

    /** An idle cluster uploads an empty segment after this many intervals. */
    private static final int IDLE_INTERVALS = 10;

    private static final int HASHES_PER_BASE = 6;
    private static final int EXPIRIES_PER_RETENTION = 100;

    /** A base is also due after commands of this multiple of the store's size. That bounds the time of a restore. */
    private static final int LOG_FACTOR = 4;

    private static final long MIN_LOG_BYTES = 1L << 30;

    private enum State {
        /** The archive has not passed its test. Followers test it too, which reveals a wrong configuration early. */
        PROBING,
        /** This member is a follower, or a leader that has no writer yet. */
        STANDBY,
        /** This member has a writer. */
        UPLOADING,
        /** No further step runs. */
        STOPPED
    }

    private final BackupOptions options;
    private final BackupSource source;
    private final Clock clock;
    private final Agent agent;
    private final BaseUploader bases;
    private final Failures failures;
    private final BackupMeters meters;
    private volatile boolean leaving;
    private volatile boolean stopping;
    private volatile @Nullable TimelineWriter writer;
    private @Nullable CheckpointJob waitingJob;
    private @Nullable ChainCheck chain;
    private @Nullable HistoryRecorder history;
    private State state = State.PROBING;

    /** The most recent writer, even if it was dropped, and the term in which it was created. */
    private @Nullable TimelineWriter lastWriter;

    private long lastTerm;

    /** The ID to use if the archive records none. It is kept, because a volume may be absent for a while. */
    private long historyId;

    private boolean headDue;
    private boolean commandsAfterHead;
    private long headAt;
    private long expiryDueAt;
    private long baseAt;

    /** A base is due until one starts after this segment. */
    private long baseRequestedAfter;

    private boolean followsOtherTimeline;
    private long nextSegmentAt;
    private long nextIdleSegmentAt;
    private long confirmedAt;
    private long hashedAt;
    private long basePosition;
    private long knownBases;

    /** Starts the threads. The archive is not called before {@link #start}. */
    public ContinuousBackup(BackupOptions options, BackupSource source) {
        this.options = options;
        this.source = source;
        this.clock = options.host().clock();
        this.hashedAt = clock.nanoTime();
        this.expiryDueAt = hashedAt;
        this.historyId = options.host().secrets().nextLong();
        this.meters = new BackupMeters(options, () -> Optional.ofNullable(writer));
        this.failures = new Failures("log", options.host(), () -> stopping);
        this.bases = new BaseUploader(options, () -> stopping);
        this.agent = options.host().startAgent("backup", INBOX, () -> {});
        LastCommandFile lastCommand = new LastCommandFile(options, source);
        lastCommand.load();
        agent.offer(() -> lastCommand.saveWhenIdle(agent));
        source.buffer().beforeClose(lastCommand::close);
    }

    /** Starts to upload whenever this member is the leader. */
    public void start() {
        agent.offer(() -> run(this::step));
    }

    /**
     * Announces that this member gives up its leadership in order to stop. It then uploads its remaining commands
     * itself, because the next leader may be stopping too. Thread-safe.
     */
    public void beforeHandOver() {
        leaving = true;
    }

    private void run(Failures.Operation step) {
        if (!stopping && !failures.attempt(step)) {
            detach();
            stepAfter(failures.backoffNanos(MAX_BACKOFF));
        }
    }

    private void stepAfter(long nanos) {
        agent.schedule(nanos, () -> run(this::step));
    }

    private void stepAtNextTick() {
        stepAfter(Math.min(MAX_TICK.toNanos(), options.interval().toNanos()));
    }

    private void step() throws IOException {
        switch (state) {
            case PROBING -> {
                options.objects().probe();
                failures.succeeded();
                state = State.STANDBY;
                standBy();
            }
            case STANDBY -> standBy();
            case UPLOADING -> {
                if (source.consensus().status().leader()) {
                    upload(Objects.requireNonNull(writer));
                } else {
                    if (leaving) {
                        // Safe without the leadership: applied commands are committed, and the write is conditional.
                        flush();
                    }
                    detach();
                    stepAtNextTick();
                }
            }
            case STOPPED -> {}
        }
    }

    private void standBy() throws IOException {
        ConsensusStatus status = source.consensus().status();
        if (!status.leader()) {
            if (status.leaderId() != 0) {
                // Only the leader checks the archive, so this member would not notice the loss of its last point.
                meters.withdraw();
            }
            stepAtNextTick();
            return;
        }
        // Read first. After the barrier, this member has applied everything that its cluster had archived.
        ArchiveSurvey survey = ArchiveSurvey.read(options.objects(), source.clusterId());
        afterBarrier(() -> attach(survey));
    }

    /** Continues once this member has applied all acknowledged writes and is known to be the leader. */
    private void afterBarrier(Failures.Operation then) {
        source.consensus().readBarrier(new Completion<>() {
            @Override
            public void done(Long index) {
                agent.offer(() -> run(source.consensus().status().leader() ? then : ContinuousBackup.this::step));
            }

            @Override
            public void failed(ClusterException cause) {
                stepAtNextTick();
            }
        });
    }

    private void attach(ArchiveSurvey survey) throws IOException {
        ArchiveSurvey.Place place = survey.locate(source, historyId);
        historyId = place.historyId();
        TimelineWriter.Head head = place.head();
        long position = head == null ? -1 : source.buffer().find(head.segment()).position();
        TimelineWriter next = head != null && position >= 0
                ? new TimelineWriter(head, position, source, options.host().secrets())
                : newTimeline(survey, place);
        long behind = next.previous().end().time() - clock.wallMillis();
        if (behind > CLOCK_WARNING.toMillis()) {
            LOG.atWarn()
                    .addKeyValue("milliseconds", behind)
                    .log("this member's clock is behind the backup; backup times stand still until it catches up");
        }
        knownBases = bases.completed();
        long term = source.consensus().status().term();
        next.trustFrom(firstTrusted(next, term));
        if (head != null
                && lastWriter != null
                && lastWriter.timeline().name().equals(head.timeline().name())
                && head.number() < lastWriter.lastNumber()) {
            next.trustFrom(next.lastNumber() + 1);
            reportDamage("the archive was rolled back: backup object "
                    + head.timeline().segmentName(head.number() + 1) + " is missing");
        }
        next.findBase();
        Optional<Checkpoint> named = Checkpoint.parse(next.previous().base());
        if (next.base() == null && named.isPresent() && named.get().segment() >= next.firstTrusted()) {
            reportDamage("backup object " + next.timeline().baseName(named.get()) + " is missing");
        }
        basePosition = next.position();
        nextSegmentAt = clock.nanoTime();
        nextIdleSegmentAt = nextSegmentAt;
        confirmedAt = nextSegmentAt - maxUnconfirmed();
        baseAt = nextSegmentAt;
        baseRequestedAfter = -1;
        headDue = true;
        lastWriter = next;
        lastTerm = term;
        chain = new ChainCheck(options, next);
        history = new HistoryRecorder(next.timeline(), place.historyId());
        writer = next;
        state = State.UPLOADING;
        upload(next);
    }

    /** Returns the first segment at which a base must start to be of use to a new writer. */
    private long firstTrusted(TimelineWriter next, long term) throws IOException {
        if (next.lastNumber() < 0) {
            return 0;
        }
        Timeline timeline = next.timeline();
        if (lastWriter != null
                && term == lastTerm
                && lastWriter.timeline().name().equals(timeline.name())) {
            // Otherwise each failure would invalidate the base that is being uploaded.
            return lastWriter.firstTrusted();
        }
        long afterHead = next.lastNumber() + 1;
        try {
            options.objects().requireCurrentKey(timeline.segmentName(next.lastNumber()));
        } catch (DamagedObjectException e) {
            LOG.atInfo().addKeyValue("reason", String.valueOf(e.getMessage())).log("the backup needs a new base");
            return afterHead;
        }
        return Checkpoint.parse(next.previous().base()).map(Checkpoint::segment).orElse(afterHead);
    }

    private TimelineWriter newTimeline(ArchiveSurvey survey, ArchiveSurvey.Place place) throws IOException {
        long time = clock.wallMillis();
        Timeline previous = place.newest();
        TimelineWriter.Head head = place.head();
        requireNoDowngradeToPlaintext(previous);
        // A restored cluster has no timeline yet, and a leader without keys cannot adopt an unmarked one.
        requireNoDowngradeToPlaintext(survey.newestOfAll());
        String origin;
        if (head != null) {
            time = Math.max(time, head.segment().end().time());
            origin = source.buffer().find(head.segment()).lost()
                    ? "gap: " + source.buffer().lossReason()
                    : "different history";
        } else if (previous != null) {
            reportDamage("the last segment of timeline " + previous.name() + " is missing, or needs another key");
            origin = "gap: the previous timeline cannot be read";
        } else if (survey.hasTimelines()) {
            origin = "different history";
        } else {
            origin = survey.archiveIsEmpty() ? "first backup" : "no usable timeline of this cluster";
        }
        followsOtherTimeline = survey.hasTimelines();
        RandomGenerator random = options.host().secrets();
        // The names order the timelines of a history, and have a resolution of 1 s.
        long started = previous == null ? time : Math.max(time, previous.started() + MILLIS_PER_SECOND);
        Timeline timeline = Timeline.next(options.objects(), started, source.clusterId(), random.nextInt());
        // Include the newest command, so that the next leader can recognize the timeline.
        long position = source.buffer().last();
        return new TimelineWriter(
                TimelineWriter.Head.ofNew(
                        timeline, time, origin, source.buffer().before(position)),
                position,
                source,
                random);
    }

    private void requireNoDowngradeToPlaintext(@Nullable Timeline previous) throws IOException {
        if (previous == null) {
            return;
        }
        long last = previous.lastExisting();
        if (last >= 0 && options.objects().isEncryptedWithoutKeys(previous.segmentName(last))) {
            throw new IOException("the backup is encrypted, but this member has no key: set --backup-key-file, or"
                    + " use another --backup-url for an unencrypted backup");
        }
    }

    private void detach() {
        if (state == State.UPLOADING) {
            state = State.STANDBY;
        }
        writer = null;
        chain = null;
        history = null;
        if (waitingJob != null) {
            waitingJob.state().close();
            waitingJob = null;
        }
    }

    private void upload(TimelineWriter current) throws IOException {
        planJob(current);
        check(current);
        long now = clock.nanoTime();
        long pending = current.pendingBytes();
        if (pending >= TimelineWriter.SEGMENT_BYTES || pending > 0 && now - nextSegmentAt >= 0) {
            append(current, 0);
        } else if (pending == 0 && now - nextIdleSegmentAt >= 0) {
            // Only a barrier proves that no other leader has committed something before this time.
            long time = clock.wallMillis();
            afterBarrier(() -> append(current, time));
        } else {
            stepAtNextTick();
        }
    }

    private void check(TimelineWriter current) throws IOException {
        try {
            if (Objects.requireNonNull(chain).advance()) {
                headDue = true;
                meters.uploaded(current);
                Objects.requireNonNull(history).invalidate();
                for (long segment : current.timeline().baseRequests()) {
                    // No base could satisfy a request for a segment that does not exist yet.
                    if (segment <= current.lastNumber()) {
                        baseRequestedAfter = Math.max(baseRequestedAfter, segment);
                    }
                }
            }
        } catch (DamagedObjectException e) {
            current.trustFrom(current.lastNumber() + 1);
            Objects.requireNonNull(history).invalidate();
            reportDamage(String.valueOf(e.getMessage()));
        }
    }

    private void reportDamage(String problem) {
        meters.damaged();
        LOG.atWarn()
                .addKeyValue("error", problem)
                .log("the newest point of the backup cannot be restored; uploading a new base");
    }

    private void planJob(TimelineWriter current) throws IOException {
        boolean ready = bases.isReady();
        if (knownBases != bases.completed()) {
            knownBases = bases.completed();
            current.findBase();
            nextIdleSegmentAt = clock.nanoTime();
        }
        if (!ready || waitingJob != null) {
            return;
        }
        Checkpoint base = current.base();
        // The monotonic clock counts too, because the base's time is in the future after a clock was ahead.
        boolean baseDue = base == null
                || base.segment() <= baseRequestedAfter
                || clock.nanoTime() - baseAt >= options.baseInterval().toNanos()
                || clock.wallMillis() - base.point().time()
                        >= options.baseInterval().toMillis()
                || current.position() - basePosition
                        > Math.max(MIN_LOG_BYTES, LOG_FACTOR * source.store().inUseBytes());
        if (baseDue || clock.nanoTime() - hashedAt >= options.baseInterval().toNanos() / HASHES_PER_BASE) {
            PinnedState pinned = new PinnedState(source.store(), source.watchdog());
            Checkpoint at = current.checkpoint(pinned.index(), pinned.revision(), clock.wallMillis());
            waitingJob = new CheckpointJob(
                    current.timeline(), at, pinned, source.buffer().end(), baseDue);
            hashedAt = clock.nanoTime();
            baseAt = baseDue ? hashedAt : baseAt;
            basePosition = baseDue ? current.position() : basePosition;
            nextSegmentAt = hashedAt;
            nextIdleSegmentAt = hashedAt;
        }
    }

    private void append(TimelineWriter current, long completeUntil) throws IOException {
        long began = clock.nanoTime();
        long before = current.position();
        boolean appended = current.append(completeUntil);
        if (appended) {
            Objects.requireNonNull(history).update(source, current.lastNumber());
        }
        if (!appended || !confirm(current)) {
            detach();
            stepAtNextTick();
            return;
        }
        if (current.lastNumber() == 0) {
            meters.timelineStarted(followsOtherTimeline);
            LOG.atLevel(followsOtherTimeline ? Level.WARN : Level.INFO)
                    .addKeyValue("timeline", current.timeline().name())
                    .addKeyValue("reason", current.previous().origin())
                    .log("started a new backup timeline");
        }
        if (waitingJob != null && current.position() >= waitingJob.position()) {
            bases.submit(waitingJob);
            waitingJob = null;
            headDue = true;
        }
        recordHeadIfDue(current, current.position() != before);
        if (Objects.requireNonNull(chain).hasPassed()) {
            meters.uploaded(current);
        }
        failures.succeeded();
        long interval = options.interval().toNanos();
        nextSegmentAt = began + interval;
        nextIdleSegmentAt = began + (completeUntil == 0 ? 1 : IDLE_INTERVALS) * interval;
        stepAfter(0);
    }

    /**
     * Replaces the head when the writes pause, and periodically while they continue. Each replacement adds a version in
     * a versioned bucket, and some providers limit the rate of writes to one name.
     */
    private void recordHeadIfDue(TimelineWriter current, boolean hadCommands) throws IOException {
        long now = clock.nanoTime();
        commandsAfterHead |= hadCommands;
        if (headDue || commandsAfterHead && (!hadCommands || now - headAt >= HEAD_INTERVAL.toNanos())) {
            current.timeline().recordHead(current.lastNumber());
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
    private boolean confirm(TimelineWriter current) throws IOException {
        long now = clock.nanoTime();
        // Check the wall clock too, because the monotonic clock of a suspended machine stands still.
        Segment written = current.previous();
        long elapsed =
                Duration.ofMillis(clock.wallMillis() - written.start().time()).toNanos();
        if (now - confirmedAt < maxUnconfirmed() && elapsed < maxUnconfirmed()) {
            return true;
        }
        if (current.timeline().lastExisting() != current.lastNumber()) {
            return false;
        }
        confirmedAt = now;
        if (now - expiryDueAt >= 0) {
            long pause = options.retention().toNanos() / EXPIRIES_PER_RETENTION;
            expiryDueAt = now + Math.min(MAX_EXPIRY_INTERVAL.toNanos(), pause);
            bases.expire(current.timeline());
        }
        return true;
    }

    private long maxUnconfirmed() {
        return Math.min(MAX_UNCONFIRMED.toNanos(), options.retention().toNanos() / 2);
    }

    /** Uploads the remaining commands. Waits only briefly, because a stalled archive must not delay the shutdown. */
    @Override
    public void close() {
        stopping = true;
        CountDownLatch ended = new CountDownLatch(2);
        end(agent, this::stop, ended);
        end(bases.agent(), () -> {}, ended);
        try {
            if (!ended.await(CLOSE_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)) {
                LOG.warn("stopping while a backup upload is in progress");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void end(Agent agent, Runnable last, CountDownLatch ended) {
        agent.offer(() -> {
            last.run();
            agent.close();
            ended.countDown();
        });
    }

    private void stop() {
        failures.attempt(this::flush);
        state = State.STOPPED;
    }

    /** Drops the writer after it has uploaded the commands that were applied so far. */
    private void flush() throws IOException {
        TimelineWriter current = writer;
        detach();
        if (current == null) {
            return;
        }
        long end = source.buffer().end();
        while (current.position() < end) {
            if (!current.append(0) || !confirm(current)) {
                return;
            }
            commandsAfterHead = true;
        }
        if (commandsAfterHead && current.lastNumber() >= 0) {
            current.timeline().recordHead(current.lastNumber());
        }
    }
}
