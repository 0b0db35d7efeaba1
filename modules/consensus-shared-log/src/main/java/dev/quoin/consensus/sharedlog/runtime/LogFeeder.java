package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.host.Agent;
import dev.quoin.api.log.LogBatch;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.consensus.sharedlog.order.CheckpointStore;
import dev.quoin.consensus.sharedlog.order.History;
import dev.quoin.consensus.sharedlog.order.LogApplier;
import dev.quoin.consensus.sharedlog.order.OrderListener;
import dev.quoin.consensus.sharedlog.order.Progress;
import dev.quoin.consensus.sharedlog.record.Writer;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies records on the apply thread, and reads the next batch while the current one is applied. */
final class LogFeeder implements OrderListener, LogInput.Reader {
    private static final Logger LOG = LoggerFactory.getLogger(LogFeeder.class);
    private static final int INBOX = 1024;
    private static final int MAX_READ_AHEAD = 2;

    private final ConsensusContext context;
    private final Writer self;
    private final EngineInbox engine;
    private final LogApplier order;
    private final Agent agent;
    private final LogInput input;
    private final Trimmer trimmer;
    private final Durability durability;
    private final StateTransfer transfer;
    private final Deque<LogBatch> batches = new ArrayDeque<>();
    private final AtomicBoolean ownRecordsQueued = new AtomicBoolean();
    private List<Runnable> pendingTasks = new ArrayList<>();
    /** True once applying has stopped for good, because the log is corrupt or this member was removed. */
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
        History history = new History();
        order = new LogApplier(context.identity().clusterId(), self, context.stateMachine(), checkpoint, history, this);
        progress = order.progress();
        agent = context.host().startAgent("shared-log-apply", INBOX, () -> {});
        input = new LogInput(log, agent, context.host().clock(), history, this, progress.position());
        trimmer = new Trimmer(log, options.catchUpEntries());
        trimmer.resumed(progress.position());
        durability = new Durability(checkpoint, history, options.catchUpEntries());
        transfer = new StateTransfer(context, self, options, checkpoint, agent, engine, this::transferred);
    }

    void start() {
        agent.offer(input::read);
    }

    /**
     * Passes this member's acknowledged records to the apply thread, which may apply them before they are read back
     * from the log. At most one batch waits, so that a busy apply thread collects neither tasks nor copies of commands.
     * Skipped records are applied when they are read back. Thread-safe.
     */
    void appended(LogBatch own) {
        if (ownRecordsQueued.compareAndSet(false, true)) {
            Tasks.deliver(agent, () -> {
                ownRecordsQueued.set(false);
                input.appended(own);
            });
        }
    }

    /** Returns the latest progress. Thread-safe. */
    Progress progress() {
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
    public void broken(ClusterException cause) {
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
        input.pause();
        transfer.begin(progress);
    }

    private void transferred(long position) {
        batches.clear();
        order.replaced(position);
        trimmer.resumed(position);
        publish();
        input.moveTo(position);
    }

    @Override
    public void took(LogBatch batch) {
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
        publish();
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

    /** Records that the state machine is durable up to an index. Thread-safe. */
    void durable(long index) {
        agent.offer(() -> {
            durability.reached(index);
            keep();
        });
    }

    /** Passes the result of {@link Trimmer#survivor} to a callback on the engine thread. Thread-safe. */
    void findSurvivor(long removed, LongConsumer found) {
        Tasks.deliver(agent, () -> {
            long survivor =
                    trimmer.survivor(removed, self.member(), durability.position(), progress, order::hasWritten);
            engine.post(() -> found.accept(survivor));
        });
    }

    private void keep() {
        try {
            long position = durability.keep(progress);
            if (position > 0) {
                // Use a new task, which runs after the disk write has completed.
                Tasks.deliver(agent, () -> engine.post(() -> engine.appendDurable(position)));
            }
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
    public void durable(long member, long position) {
        Progress now = order.progress();
        trimmer.durable(member, position, now, now.claim().leader().equals(self), now());
    }

    @Override
    public void wanted(long member, long position, long request, long earlierRequests) {
        trimmer.wanted(member, position, request, now());
        transfer.wanted(member, order.progress(), request, earlierRequests);
    }

    void close() {
        agent.close();
        try {
            durability.close(progress);
        } catch (IOException e) {
            LOG.warn("cannot save the shared log checkpoint: {}", e.getMessage());
        }
    }
}
