package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.host.Agent;
import dev.quoin.api.log.LogBatch;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.consensus.sharedlog.order.CheckpointStore;
import dev.quoin.consensus.sharedlog.order.History;
import dev.quoin.consensus.sharedlog.order.LogApplier;
import dev.quoin.consensus.sharedlog.order.OrderListener;
import dev.quoin.consensus.sharedlog.order.Progress;
import dev.quoin.consensus.sharedlog.place.Mismatch;
import dev.quoin.consensus.sharedlog.record.LogRecord;
import dev.quoin.consensus.sharedlog.record.Mark;
import dev.quoin.consensus.sharedlog.record.Stance;
import dev.quoin.consensus.sharedlog.record.Writer;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Applies records on the apply thread, and reads the next batch while the current one is applied. */
final class LogFeeder implements OrderListener, LogInput.Reader, StateTransfer.Listener {
    private static final int INBOX = 1024;
    private static final int MAX_READ_AHEAD = 2;
    private static final long PROBE_NANOS = 1_000_000_000;
    private static final long SCAN_NANOS = 100_000_000;

    private final ConsensusContext context;
    private final Writer self;
    private final EngineInbox engine;
    private final CheckpointStore checkpoint;
    private final History history = new History();
    private final CloneDetector clones;
    private final Admission admission;
    private final RecoveryHandler recovery;
    private final LogApplier order;
    private final Agent agent;
    private final LogInput input;
    private final Trimmer trimmer;
    private final Durability durability;
    private final StateTransfer transfer;
    private final Deque<LogBatch> batches = new ArrayDeque<>();
    private final AtomicBoolean ownRecordsQueued = new AtomicBoolean();
    private List<Runnable> pendingTasks = new ArrayList<>();
    /** True once applying has stopped, because the log is corrupt or this member was removed. */
    private volatile boolean ended;

    private volatile Progress progress;
    private volatile boolean mismatched;

    /** The stance of {@link #admission}, after the binding that it states has become durable. */
    private volatile Stance stance = Stance.VISITING;

    /** True once this process has continued its state from a log. */
    private volatile boolean hasFollowed;

    /** True if the log was too short. Unlike the saved flag, this covers an empty or different log. */
    private boolean sawShortLog;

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
        clones = new CloneDetector(self, history);
        admission = new Admission(self, log, checkpoint);
        order = new LogApplier(context.identity().clusterId(), self, context.stateMachine(), checkpoint, history, this);
        progress = order.progress();
        agent = context.host().startAgent("shared-log-apply", INBOX, () -> {});
        input = new LogInput(log, agent, context.host().clock(), history, this, options.electionNanos());
        trimmer = new Trimmer(log, options);
        durability = new Durability(checkpoint, order.checksums(), options.catchUpEntries());
        transfer = new StateTransfer(context, self, options, checkpoint, agent, engine, order.lineage(), this);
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

    boolean hasFollowed() {
        return hasFollowed;
    }

    /** Forgets the old log, and reads the configured one from its start. */
    void leaveLog(boolean joinOnly) {
        save(() -> checkpoint.saveJoinOnly(joinOnly));
        save(joinOnly ? admission::unbind : admission::bind);
        save(() -> checkpoint.leaveLog(progress.applied()));
        trimmer.leaveLog();
        sawShortLog = false;
        resume();
    }

    boolean mayOnlyJoin() {
        return checkpoint.mayOnlyJoin();
    }

    /** Lets this member serve from the configured log, and found it if necessary, at the operator's request. */
    void bind() {
        save(admission::bind);
        save(() -> checkpoint.saveJoinOnly(false));
        publishStance();
    }

    /** Gives up the binding, and runs a task when that is durable. */
    void unbind(Runnable done) {
        stance = Stance.VISITING;
        save(admission::unbind);
        Tasks.deliver(agent, done);
    }

    /** Returns what this member's marks say about its binding. Thread-safe. */
    Stance stance() {
        return stance;
    }

    boolean areAllUpgraded() {
        return checkpoint.binding().allUpgraded();
    }

    boolean isBound() {
        return stance.equals(Stance.BOUND);
    }

    /** Returns the reason why this member is not bound, or an empty string. Thread-safe. */
    String obstacle() {
        return admission.obstacle();
    }

    /** Records the members' common format level. Thread-safe. */
    void allowFormats(int level) {
        agent.offer(() -> save(() -> admission.formatsReported(level, progress.membership())));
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

    @Override
    public boolean needsProof() {
        return (sawShortLog || checkpoint.wasContradicted())
                && progress.applied() >= progress.numbering().lastFounder();
    }

    /** Returns true if the log lacks records that the state covers. Thread-safe. */
    boolean isMismatched() {
        return mismatched || input.isTooShort();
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
        return hasFollowed ? Math.max(0, progress.position() - trimmer.deleted()) : 0;
    }

    /**
     * Passes this member's acknowledged records to the apply thread, which may apply them before they are read back
     * from the log. At most one batch waits, so that a busy apply thread collects neither tasks nor copies of commands.
     * Skipped records are applied when they are read back. Thread-safe.
     */
    void appended(Anchor after, LogBatch own) {
        if (ownRecordsQueued.compareAndSet(false, true)) {
            Tasks.deliver(agent, () -> {
                ownRecordsQueued.set(false);
                input.appended(after, own);
            });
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

    @Override
    public void endsBefore(long position) {
        if (position > order.covered()) {
            rewind();
        } else if (progress.numbering().isKnown()) {
            sawShortLog = true;
            saveContradiction();
        }
    }

    private void saveContradiction() {
        if (!checkpoint.wasContradicted()) {
            input.ifSameLog(() -> save(() -> checkpoint.saveContradicted(true)));
        }
    }

    @Override
    public boolean isOwnLog(LogBatch start) {
        return order.isOwnLog(start);
    }

    @Override
    public void differs(Mismatch found) {
        if (found.position() > order.covered()) {
            rewind();
        } else {
            mismatched = true;
            broken(found.error());
            if (hasFollowed) {
                save(() -> checkpoint.saveContradicted(true));
            }
            saveContradiction();
            lookFor(found.position(), history.at(found.position()), input.pass());
        }
    }

    /** Polls for a lost record. If it returns or is trimmed, the state is checked again, as after a restart. */
    private void lookFor(long position, int sum, int pass) {
        if (sum == 0 || pass != input.pass()) {
            return;
        }
        agent.schedule(PROBE_NANOS, () -> lookFor(position, sum, pass));
        if (input.isIdle()) {
            input.probe(
                    position - 1,
                    batch -> {
                        if (batch.first() > order.covered() || History.startsWith(batch, position, sum)) {
                            rewind();
                        } else {
                            saveContradiction();
                        }
                    },
                    cause -> {});
        }
    }

    @Override
    public void forked() {
        mismatched = true;
        save(() -> checkpoint.saveContradicted(true));
        broken(new Mismatch(order.covered()).error());
    }

    @Override
    public void unproven() {
        // This is not saved, so that a restart asks the other members again.
        mismatched = true;
        broken(new ClusterException(
                Reason.CORRUPT,
                "no snapshot confirms this member's last entry in the shared log:"
                        + " if it has lost records, run quoin recover-log; otherwise restart this member after all"
                        + " others are running; if this error remains, remove it and add it again"));
    }

    /** Forgets the records that had no effect on the state, such as heartbeats. */
    private void rewind() {
        save(() -> checkpoint.rewind(progress.applied()));
        resume();
    }

    private void broken(ClusterException cause) {
        ended = true;
        input.end(cause);
        engine.wake();
    }

    @Override
    public void trimmed(long upTo) {
        trimmer.markTrimmed(upTo);
        behind();
    }

    @Override
    public void behind() {
        if (progress.applied() == 0
                && !progress.numbering().isKnown()
                && context.bootstrap().initialMembers().size() == 1) {
            exit("the data directory is empty, and the shared log holds only recent writes:"
                    + " mount this member's volume; if it is lost and other members exist, remove this member and add"
                    + " it again; if none exists, restore a backup on a new log");
        }
        input.pause();
        transfer.begin(progress);
        if (clones.since() == Mark.NOT_READ) {
            scanLater(new CloneScan(self));
        }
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

    @Override
    public void transferred() {
        sawShortLog = false;
        hasFollowed = true;
        if (!checkpoint.now().numbering().isInitial(checkpoint.now().index())) {
            changing();
        }
        resume();
    }

    private void resume() {
        batches.clear();
        order.resume();
        admission.resumed();
        stance = admission.isBound() ? stance : Stance.VISITING;
        publish();
        mismatched = false;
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
        sawShortLog = false;
        if (checkpoint.wasContradicted()) {
            save(() -> checkpoint.saveContradicted(false));
        }
        hasFollowed = true;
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
        publishStance();
        if (order.isRemoved()) {
            ended = true;
        }
        readOn();
        if (!batches.isEmpty() && !ended) {
            Tasks.deliver(agent, this::applyNext);
        }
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

    private void publishStance() {
        boolean isMarkDue = progress.numbering().isKnown() && admission.takeMark();
        if (isMarkDue || !admission.stance().equals(stance)) {
            // Use a new task, which runs after the disk write has completed.
            Tasks.deliver(agent, () -> {
                stance = admission.stance();
                engine.post(isMarkDue ? engine::sendHeartbeat : () -> {});
            });
        }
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
        if (!hasFollowed || isMismatched() || !admission.isBound()) {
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

    private interface FileChange {
        void run() throws IOException;
    }

    private void save(FileChange change) {
        try {
            change.run();
        } catch (IOException e) {
            context.host().fatal("cannot save the shared log checkpoint: " + e.getMessage(), e);
        }
    }

    private long now() {
        return context.host().clock().nanoTime();
    }

    /**
     * Notifies the engine that a command was dropped. The notification must be posted before the new progress is
     * published. Once the engine sees that progress, it discards the append that contains the command, and can no
     * longer notify the proposer.
     */
    @Override
    public void outdated(long number) {
        engine.post(() -> engine.outdated(number));
    }

    @Override
    public void changed(long number, Membership after, String refusal) {
        pendingTasks.add(() -> engine.changed(number, after, refusal));
    }

    @Override
    public void voided(long number) {
        pendingTasks.add(() -> engine.voided(number));
    }

    @Override
    public void changing() {
        save(admission::foundingEnded);
    }

    @Override
    public void durable(LogRecord report) {
        // A busy member of an earlier release appends reports, but no marks.
        save(() -> admission.witnessed(report.number()));
        Progress now = order.progress();
        boolean leads = now.claim().leader().equals(self);
        trimmer.durable(report, now, leads, now());
        if (leads && trimmer.needsNewTerm(now())) {
            engine.takeOver(now.claim().term());
        }
    }

    @Override
    public void wanted(LogRecord request) {
        Progress now = order.progress();
        trimmer.wanted(request.writer().member(), now.position(), request.term(), now());
        // The receiver stores the snapshot's position, which must also be valid if both members return to another log.
        transfer.wanted(request, admission.isBound() ? now : order.coveredProgress());
    }

    @Override
    public void marked(LogRecord record) {
        Mark mark = Mark.decode(record.body());
        Progress now = order.progress();
        if (history.contradicts(record.term(), mark.sum())) {
            // Either member may be wrong, and only the log can tell.
            input.doubt(record.term());
        } else if (mark.sum() != 0) {
            save(() -> admission.marked(now.position(), record, mark, now.membership()));
        }
        save(() -> admission.noteRelease(record));
        long removed = mark.leaving();
        if (removed != 0) {
            trimmer.leaving(removed, now, now());
            if (record.writer().equals(self)) {
                long survivor = trimmer.survivor(removed, self.member(), durability.position(), now, order::hasWritten);
                long term = checkpoint.binding().allUpgraded() ? now.claim().term() : 0;
                pendingTasks.add(() -> engine.survivorChosen(removed, survivor, term));
            }
        }
    }

    @Override
    public void wrote(long position, LogRecord record) {
        clones.wrote(position, record);
    }

    void close() {
        agent.close();
    }
}
