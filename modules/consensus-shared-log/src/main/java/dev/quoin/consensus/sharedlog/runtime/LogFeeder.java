package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.host.Agent;
import dev.quoin.api.log.LogBatch;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.consensus.sharedlog.order.CheckpointStore;
import dev.quoin.consensus.sharedlog.order.History;
import dev.quoin.consensus.sharedlog.order.LogApplier;
import dev.quoin.consensus.sharedlog.order.Progress;
import dev.quoin.consensus.sharedlog.record.Mark;
import dev.quoin.consensus.sharedlog.record.Writer;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Applies records on the apply thread, and reads the next batch while the current one is applied. */
final class LogFeeder implements LogInput.Reader {
    private static final int INBOX = 1024;
    private static final int MAX_READ_AHEAD = 2;
    private static final long SCAN_NANOS = 100_000_000;

    private final ConsensusContext context;
    private final Writer self;
    private final EngineInbox engine;
    private final CheckpointStore checkpoint;
    private final History history = new History();
    private final CloneDetector clones;
    private final Admission admission;
    private final LogBinding binding;
    private final Continuity continuity;
    private final RecoveryHandler recovery;
    private final LogApplier order;
    private final Agent agent;
    private final LogInput input;
    private final Trimmer trimmer;
    private final Durability durability;
    private final StateTransfer transfer;
    private final Deque<LogBatch> batches = new ArrayDeque<>();
    private final AtomicReference<@Nullable Runnable> latestAppend = new AtomicReference<>();
    private List<Runnable> pendingTasks = new ArrayList<>();
    /** True once applying has stopped, because the log is corrupt or this member was removed. */
    private volatile boolean ended;

    private volatile Progress progress;

    LogFeeder(
            ConsensusContext context,
            SharedLog log,
            CheckpointStore checkpoint,
            Writer self,
            EngineOptions options,
            EngineInbox engine) {
        this.context = context;
        this.self = self;
        this.engine = engine;
        this.checkpoint = checkpoint;
        clones = new CloneDetector(self, history, Mark.NOT_READ);
        admission = new Admission(self, log, checkpoint);
        binding = new LogBinding(this, engine, checkpoint, admission);
        continuity = new Continuity(this, checkpoint);
        trimmer = new Trimmer(log, options);
        RecordEffects effects = new RecordEffects(self, this, engine, checkpoint, admission, trimmer, clones);
        order = new LogApplier(
                context.identity().clusterId(), self, context.stateMachine(), checkpoint, history, effects);
        progress = order.progress();
        agent = context.host().startAgent("shared-log-apply", INBOX, () -> {});
        input = new LogInput(log, agent, context.host().clock(), history, this, continuity, options.electionNanos());
        durability = new Durability(checkpoint, order.checksums(), options.catchUpEntries());
        transfer = new StateTransfer(context, self, options, checkpoint, agent, engine, order.lineage(), continuity);
        recovery = new RecoveryHandler(context.identity(), this, input, order.checksums());
    }

    void start() {
        agent.offer(this::readFromProgress);
    }

    /** Handles an RPC of the recovery command. Thread-safe. */
    void recover(String method, byte[] request, Completion<byte[]> response) {
        if (!agent.offer(() -> recovery.called(method, request, response))) {
            response.failed(new ClusterException(Reason.OVERLOADED, "the member is busy or stopping"));
        }
    }

    /** Forgets the old log, and reads the configured one from its start. */
    void leaveLog(boolean joinOnly) {
        save(() -> checkpoint.saveJoinOnly(joinOnly));
        save(joinOnly ? admission::unbind : admission::bind);
        save(() -> checkpoint.leaveLog(progress.applied()));
        trimmer.leaveLog();
        continuity.leaveLog();
        resume();
    }

    @Nullable
    Anchor anchor() {
        return input.anchor();
    }

    /** Reports that the log has refused an append, possibly because it lacks the anchor. Thread-safe. */
    void refused(Anchor anchor) {
        agent.offer(() -> {
            if (anchor.equals(input.anchor())) {
                input.doubt();
            }
        });
    }

    /** Returns true if the log to which this member is bound lacks an entry of its state. Thread-safe. */
    boolean hasOwnLogLostRecords() {
        return continuity.hasFoundLoss() && admission.wasBoundHere();
    }

    boolean isInDoubt() {
        return input.isInDoubt();
    }

    long since() {
        return clones.since();
    }

    History history() {
        return history;
    }

    /** Returns the number of records in the log, or 0 before the first read. Thread-safe. */
    long retained() {
        return continuity.hasFollowed() ? Math.max(0, progress.position() - trimmer.deleted()) : 0;
    }

    /**
     * Passes the result of an append to the apply thread, which may apply its records before they are read from the
     * log. Only the latest result waits, so that a busy apply thread collects neither tasks nor copies of commands.
     * Skipped records are applied when they are read. Thread-safe.
     */
    void appended(Anchor after, LogBatch end) {
        if (latestAppend.getAndSet(() -> input.appended(after, end)) == null) {
            Tasks.deliver(
                    agent,
                    () -> Objects.requireNonNull(latestAppend.getAndSet(null)).run());
        }
    }

    /** Returns the latest progress. Thread-safe. */
    @Override
    public Progress progress() {
        return progress;
    }

    /** Returns true if applying has stopped for good. Thread-safe. */
    boolean hasEnded() {
        return ended;
    }

    Outage outage() {
        return input.outage();
    }

    StateTransfer transfer() {
        return transfer;
    }

    LogBinding binding() {
        return binding;
    }

    Continuity continuity() {
        return continuity;
    }

    LogApplier order() {
        return order;
    }

    LogInput input() {
        return input;
    }

    Durability durability() {
        return durability;
    }

    Agent agent() {
        return agent;
    }

    long trimmed() {
        return trimmer.trimmed();
    }

    @Override
    public void waits() {
        engine.wake();
    }

    @Override
    public void startsAt(long first) {
        trimmer.markTrimmed(first - 1);
    }

    void broken(ClusterException cause) {
        ended = true;
        input.end(cause);
        engine.wake();
    }

    @Override
    public void trimmed(long upTo) {
        trimmer.markTrimmed(upTo);
        behind();
    }

    /** Stops reading, and requests a snapshot. */
    void behind() {
        if (progress.applied() == 0
                && !progress.numbering().isKnown()
                && context.bootstrap().initialMembers().size() == 1) {
            exit("the data directory is empty, and the shared log holds only recent writes:"
                    + " mount this member's volume; if it is lost and other members exist, remove this member and add"
                    + " it again; if none exists, restore a backup on a new log");
        }
        input.pause();
        transfer.begin(progress);
        scanLater(new CloneScan(self, clones.since()));
    }

    private void scanLater(CloneScan scan) {
        agent.schedule(SCAN_NANOS, () -> {
            if (!transfer.isWaiting()) {
                return;
            }
            scanLater(scan);
            if (transfer.isUnanswered() && input.isIdle()) {
                input.scan(scan.position(), batch -> {
                    if (scan.findsOriginal(batch)) {
                        exitAsClone();
                    }
                });
            }
        });
    }

    private void exitAsClone() {
        exit("another process is already running as member " + Long.toHexString(self.member())
                + ": stop that process, or give this one its own identity with member add");
    }

    private void exit(String reason) {
        context.host().fatal(reason, new ConfigException(reason));
    }

    /** Continues from an installed snapshot. */
    void transferred() {
        if (!checkpoint.now().numbering().isInitial(checkpoint.now().index())) {
            save(admission::foundingEnded);
        }
        resume();
    }

    void resume() {
        batches.clear();
        order.resume();
        binding.resumed();
        publish();
        continuity.resumed();
        ended = false;
        readFromProgress();
    }

    private void readFromProgress() {
        trimmer.resumed(progress.position(), now());
        clones.resumed(progress.position());
        input.moveTo(progress.position());
    }

    @Override
    public void took(LogBatch batch) {
        continuity.followed();
        save(admission::followed);
        batches.add(batch);
        readOn();
        if (batches.size() == 1) {
            applyNext();
        }
    }

    private void readOn() {
        if (!ended && batches.size() < MAX_READ_AHEAD) {
            input.read();
        }
    }

    private void applyNext() {
        if (transfer.isWaiting() || batches.isEmpty()) {
            return;
        }
        try {
            if (!ended && order.take(batches.element())) {
                batches.remove();
            }
        } catch (ClusterException e) {
            broken(e);
        } catch (IOException e) {
            context.host().fatal("cannot save the shared log checkpoint: " + e.getMessage(), e);
        }
        if (clones.isClone()) {
            exitAsClone();
        }
        if (clones.takeResponse()) {
            pendingTasks.add(engine::sendHeartbeat);
        }
        publish();
        binding.publishStance();
        if (order.isRemoved()) {
            ended = true;
        }
        readOn();
        if (!batches.isEmpty() && !ended) {
            Tasks.deliver(agent, this::applyNext);
        }
    }

    /** Runs a task on the engine's thread after the next progress has been published. */
    void postAfterProgress(Runnable task) {
        pendingTasks.add(task);
    }

    private void publish() {
        progress = order.progress();
        keep();
        // Notify the engine only after the progress is published, so that the engine never gets a notification that is
        // ahead of the progress.
        pendingTasks.forEach(engine::post);
        pendingTasks = new ArrayList<>();
        engine.wake();
    }

    /** Records that the state machine is durable up to an index. Thread-safe. */
    void durable(long index) {
        agent.offer(() -> {
            durability.reached(index);
            keep();
        });
    }

    private void keep() {
        // The position of a state that has not been compared with this log must not let the log be trimmed.
        // A position in a log that this member only visits would keep it from returning to its own.
        if (!continuity.hasFollowed() || continuity.isMismatched() || !admission.isBound()) {
            return;
        }
        save(() -> {
            long position = durability.keep(progress);
            if (position > 0) {
                // Use a new task, which runs after the disk write has completed.
                Tasks.deliver(agent, () -> engine.post(() -> engine.appendDurable(position)));
            }
        });
    }

    interface FileChange {
        void run() throws IOException;
    }

    void save(FileChange change) {
        try {
            change.run();
        } catch (IOException e) {
            context.host().fatal("cannot save the shared log checkpoint: " + e.getMessage(), e);
        }
    }

    long now() {
        return context.host().clock().nanoTime();
    }

    void close() {
        agent.close();
    }
}
