package dev.quoin.core.archive.upload;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.core.archive.Checkpoint;
import dev.quoin.core.archive.Segment;
import dev.quoin.core.archive.Timeline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The uploader. While this member is the leader, it appends to a timeline and schedules bases. All state belongs to its
 * agent, which runs one step at a time. Each step schedules the next.
 *
 * <p>There is one recovery for every failure, including a write with an unknown outcome: drop the writer, read the end
 * of the archive again, and continue after the last command that is found there.
 */
public final class ContinuousBackup implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ContinuousBackup.class);
    private static final int INBOX = 16;
    private static final Duration MAX_TICK = Duration.ofMillis(100);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(4);
    private static final Duration MAX_UNCONFIRMED = Duration.ofMinutes(1);
    private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(500);
    private static final Duration CLOCK_WARNING = Duration.ofSeconds(5);

    /** An idle cluster uploads an empty segment after this many intervals. */
    private static final int IDLE_INTERVALS = 10;

    private static final int HASHES_PER_BASE = 6;

    /** The number of recent timelines that a new leader tries to continue. */
    private static final int CANDIDATES = 4;

    /** A base is also due after commands of this multiple of the store's size. That bounds the time of a restore. */
    private static final int LOG_FACTOR = 4;

    private static final long MIN_LOG_BYTES = 1L << 30;

    private final BackupOptions options;
    private final BackupSource source;
    private final Clock clock;
    private final Agent agent;
    private final BaseUploader bases;
    private final Failures failures;
    private final BackupMeters meters;
    private volatile boolean stopping;
    private volatile @Nullable TimelineWriter writer;
    private @Nullable CheckpointJob waitingJob;
    private boolean probed;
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
        this.meters = new BackupMeters(options, () -> Optional.ofNullable(writer));
        this.failures = new Failures("log", options.host(), () -> stopping);
        this.bases = new BaseUploader(options, () -> stopping);
        this.agent = options.host().startAgent("backup", INBOX, () -> {});
    }

    /** Starts to upload whenever this member is the leader. */
    public void start() {
        agent.offer(() -> run(this::step));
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
        if (!probed) {
            // Followers probe too. That reveals a wrong configuration early, and loads the client before a failover.
            options.objects().probe();
            probed = true;
            failures.succeeded();
        }
        TimelineWriter current = writer;
        if (!source.consensus().status().leader()) {
            detach();
            stepAtNextTick();
        } else if (current == null) {
            // Read first. After the barrier, this member has applied everything that its cluster had archived.
            List<Timeline> all = Timeline.all(options.objects());
            List<TimelineWriter.Head> heads = heads(all);
            afterBarrier(() -> attach(heads, all.isEmpty()));
        } else {
            upload(current);
        }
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

    private List<TimelineWriter.Head> heads(List<Timeline> all) throws IOException {
        List<TimelineWriter.Head> heads = new ArrayList<>();
        for (Timeline timeline : all.reversed()) {
            if (timeline.clusterId() == source.clusterId() && heads.size() < CANDIDATES) {
                Optional.ofNullable(TimelineWriter.Head.read(timeline)).ifPresent(heads::add);
            }
        }
        heads.sort(Comparator.comparingLong(head -> -head.segment().end().time()));
        return heads;
    }

    private void attach(List<TimelineWriter.Head> heads, boolean archiveIsEmpty) throws IOException {
        TimelineWriter next = continued(heads).orElseGet(() -> newTimeline(heads, archiveIsEmpty));
        long behind = next.previous().end().time() - clock.wallMillis();
        if (behind > CLOCK_WARNING.toMillis()) {
            LOG.atWarn()
                    .addKeyValue("milliseconds", behind)
                    .log("this member's clock is behind the backup; backup times stand still until it catches up");
        }
        knownBases = bases.completed();
        next.findBase();
        basePosition = next.position();
        nextSegmentAt = clock.nanoTime();
        nextIdleSegmentAt = nextSegmentAt;
        confirmedAt = nextSegmentAt - maxUnconfirmed();
        writer = next;
        upload(next);
    }

    private Optional<TimelineWriter> continued(List<TimelineWriter.Head> heads) {
        for (TimelineWriter.Head head : heads) {
            long position = source.buffer().find(head.segment()).position();
            if (position >= 0) {
                return Optional.of(new TimelineWriter(
                        head, position, source, options.host().secrets()));
            }
        }
        return Optional.empty();
    }

    private TimelineWriter newTimeline(List<TimelineWriter.Head> heads, boolean archiveIsEmpty) {
        long time = clock.wallMillis();
        String origin = archiveIsEmpty ? "first backup" : "no usable timeline of this cluster";
        if (!heads.isEmpty()) {
            Segment latest = heads.getFirst().segment();
            time = Math.max(time, latest.end().time());
            origin = source.buffer().find(latest).lost()
                    ? "gap: " + source.buffer().lossReason()
                    : "different history";
        }
        followsOtherTimeline = !heads.isEmpty();
        RandomGenerator random = options.host().secrets();
        Timeline timeline = Timeline.next(options.objects(), time, source.clusterId(), random.nextInt());
        // Include the newest command, so that the next leader can recognize the timeline.
        return new TimelineWriter(
                TimelineWriter.Head.ofNew(timeline, time, origin),
                source.buffer().last(),
                source,
                random);
    }

    private void detach() {
        writer = null;
        if (waitingJob != null) {
            waitingJob.state().close();
            waitingJob = null;
        }
    }

    private void upload(TimelineWriter current) throws IOException {
        planJob(current);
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
        boolean baseDue = base == null
                || clock.wallMillis() - base.point().time()
                        >= options.baseInterval().toMillis()
                || current.position() - basePosition
                        > Math.max(MIN_LOG_BYTES, LOG_FACTOR * source.store().inUseBytes());
        if (baseDue || clock.nanoTime() - hashedAt >= options.baseInterval().toNanos() / HASHES_PER_BASE) {
            PinnedState state = new PinnedState(source.store(), source.watchdog());
            Checkpoint at = current.checkpoint(state.index(), state.revision(), clock.wallMillis());
            waitingJob = new CheckpointJob(
                    current.timeline(), at, state, source.buffer().end(), baseDue);
            hashedAt = clock.nanoTime();
            basePosition = baseDue ? current.position() : basePosition;
            nextSegmentAt = hashedAt;
            nextIdleSegmentAt = hashedAt;
        }
    }

    private void append(TimelineWriter current, long completeUntil) throws IOException {
        long began = clock.nanoTime();
        if (!current.append(completeUntil) || !confirm(current)) {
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
        }
        current.timeline().recordHead(current.lastNumber());
        meters.uploaded(current);
        failures.succeeded();
        long interval = options.interval().toNanos();
        nextSegmentAt = began + interval;
        nextIdleSegmentAt = began + (completeUntil == 0 ? 1 : IDLE_INTERVALS) * interval;
        stepAfter(0);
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
        current.findBase();
        confirmedAt = now;
        bases.expire(current.timeline());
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
        end(agent, () -> failures.attempt(this::flush), ended);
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

    private void flush() throws IOException {
        TimelineWriter current = writer;
        detach();
        while (current != null && current.pendingBytes() > 0 && current.append(0) && confirm(current)) {
            current.timeline().recordHead(current.lastNumber());
        }
    }
}
