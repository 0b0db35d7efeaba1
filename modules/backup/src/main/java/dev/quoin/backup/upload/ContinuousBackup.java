package dev.quoin.backup.upload;

import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The uploader. While this member is the leader, it appends to a timeline, checks it and schedules bases. All state
 * belongs to its agent, which runs one step at a time. Each step schedules the next.
 *
 * <p>The {@link State states} have these transitions:
 *
 * <ul>
 *   <li>{@code Probing} to {@code Standby}: the archive enforces conditional writes.
 *   <li>{@code Standby} to {@code Uploading}: this member leads, has read the end of the archive, and has then passed a
 *       read barrier. It continues the timeline or starts a new one.
 *   <li>{@code Uploading} to {@code Standby}: the leadership is lost, a call to the archive fails, another uploader has
 *       taken the next segment, or the buffer has lost commands.
 *   <li>Any state to {@code Stopped}: the member stops. An uploader first uploads its remaining commands.
 * </ul>
 *
 * <p>The invariants are:
 *
 * <ul>
 *   <li>A writer, its check and a waiting job exist only in {@code Uploading}. Every failure, including a write with an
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
    private static final Duration MAX_TICK = Duration.ofMillis(100);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(4);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

    /** The time that one upload may take before it counts as overdue. */
    private static final Duration UPLOAD_GRACE = Duration.ofSeconds(20);

    private sealed interface State {}

    /** The archive has not passed its test. Followers test it too, which reveals a wrong configuration early. */
    private record Probing() implements State {}

    /** This member is a follower, or a leader that has no timeline yet. */
    private record Standby() implements State {}

    private record Uploading(UploadSession session) implements State {}

    /** No further step runs. */
    private record Stopped() implements State {}

    private final BackupOptions options;
    private final BackupSource source;
    private final Clock clock;
    private final Agent agent;
    private final BaseUploader bases;
    private final Failures failures;
    private final BackupMeters meters;
    private final TimelineChooser timelines;
    private volatile boolean leaving;
    private volatile boolean stopping;
    private volatile State state = new Probing();
    private volatile boolean started;

    /** The last time at which this member uploaded a segment, or had no duty to upload one. */
    private volatile long progressAt;

    /** Starts the threads. The archive is not called before {@link #start}. */
    public ContinuousBackup(BackupOptions options, BackupSource source) {
        this.options = options;
        this.source = source;
        this.clock = options.host().clock();
        this.meters = new BackupMeters(options, this::writer);
        this.timelines = new TimelineChooser(options, source, meters);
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
        progressAt = clock.nanoTime();
        started = true;
        agent.offer(() -> run(this::step));
    }

    /** Returns the current faults. A follower only tests the archive, so it knows no others. Thread-safe. */
    public List<BackupFault> faults() {
        boolean leads = source.consensus().status().leader();
        if (!started || (!leads && !(state instanceof Probing))) {
            return List.of();
        }
        List<BackupFault> faults = new ArrayList<>();
        failures.fault(BackupFault.Kind.LOG).ifPresent(faults::add);
        Duration silence = Duration.ofNanos(clock.nanoTime() - progressAt);
        Duration expected =
                options.interval().multipliedBy(UploadSession.IDLE_INTERVALS).plus(UPLOAD_GRACE);
        if (faults.isEmpty() && silence.compareTo(expected) > 0) {
            faults.add(new BackupFault(BackupFault.Kind.OVERDUE, silence, ""));
        }
        if (leads) {
            faults.addAll(bases.faults());
            meters.fault().ifPresent(faults::add);
        }
        return List.copyOf(faults);
    }

    /**
     * Announces that this member gives up its leadership in order to stop. It then uploads its remaining commands
     * itself, because the next leader may be stopping too. Thread-safe.
     */
    public void beforeHandOver() {
        leaving = true;
    }

    private Optional<TimelineWriter> writer() {
        return state instanceof Uploading(UploadSession session) ? Optional.of(session.writer()) : Optional.empty();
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
            case Probing _ -> {
                options.objects().probe();
                failures.succeeded();
                state = new Standby();
                standBy();
            }
            case Standby _ -> standBy();
            case Uploading(UploadSession session) -> {
                if (source.consensus().status().leader()) {
                    upload(session);
                } else {
                    if (leaving) {
                        // Safe without the leadership: applied commands are committed, and the write is conditional.
                        flush();
                    }
                    detach();
                    stepAtNextTick();
                }
            }
            case Stopped _ -> {}
        }
    }

    private void standBy() throws IOException {
        ConsensusStatus status = source.consensus().status();
        if (!status.leader()) {
            progressAt = clock.nanoTime();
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
        long knownBases = bases.completed();
        UploadSession session = new UploadSession(options, source, bases, meters, timelines.choose(survey), knownBases);
        state = new Uploading(session);
        upload(session);
    }

    private void detach() {
        if (state instanceof Uploading(UploadSession session)) {
            state = new Standby();
            session.close();
        }
    }

    private void upload(UploadSession session) throws IOException {
        switch (session.advance()) {
            case NONE -> stepAtNextTick();
            case COMMANDS -> append(session, 0);
            case EMPTY -> {
                // Only a barrier proves that no other leader has committed something before this time.
                long time = clock.wallMillis();
                afterBarrier(() -> append(session, time));
            }
        }
    }

    private void append(UploadSession session, long completeUntil) throws IOException {
        if (session.append(completeUntil)) {
            failures.succeeded();
            progressAt = clock.nanoTime();
            stepAfter(0);
        } else {
            detach();
            stepAtNextTick();
        }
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
        state = new Stopped();
    }

    /** Ends the session, and uploads the commands that were applied so far. */
    private void flush() throws IOException {
        if (state instanceof Uploading(UploadSession session)) {
            detach();
            session.flush();
        }
    }
}
