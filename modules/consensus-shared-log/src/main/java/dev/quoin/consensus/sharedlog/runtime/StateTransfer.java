package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.host.Agent;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.PeerHandler.SnapshotReceiver;
import dev.quoin.consensus.sharedlog.order.CheckpointStore;
import dev.quoin.consensus.sharedlog.order.Progress;
import dev.quoin.consensus.sharedlog.record.Writer;
import dev.quoin.consensus.sharedlog.snapshot.OutgoingSnapshots;
import dev.quoin.consensus.sharedlog.snapshot.SnapshotHead;
import dev.quoin.consensus.sharedlog.snapshot.Spool;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers snapshots between members. Fetches a snapshot if the log was trimmed past this member's position, and sends
 * a snapshot if another member requests one. Snapshot requests are appended to the log, because a joining member may
 * not know any peers. Runs on the apply thread.
 */
final class StateTransfer {
    private static final Logger LOG = LoggerFactory.getLogger(StateTransfer.class);
    /** The interval between requests, in election timeouts. */
    private static final int RETRY_ELECTIONS = 2;
    /**
     * The interval at which a snapshot request is repeated while the snapshot is being installed. After each request,
     * {@link Trimmer} retains the log for a limited time. This interval is much shorter than that time.
     */
    private static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final ConsensusContext context;
    private final Writer self;
    private final EngineOptions options;
    private final CheckpointStore checkpoint;
    private final Agent agent;
    private final EngineInbox engine;
    private final LongConsumer replaced;
    private final Spool spool;
    private final OutgoingSnapshots outgoing;
    private volatile boolean waiting;
    /** The reason that snapshots cannot be used, or empty. Only a restart clears it. */
    private volatile String refusal = "";

    private long earlierRequests;
    private long request;

    /** The last request that was appended, and when. Used only by the engine's thread. */
    private @Nullable Appended appended;

    private record Appended(long request, long earlierRequests, long at) {}

    /**
     * Creates the transfer and removes any leftover snapshot file.
     *
     * @param replaced receives the position after which to resume once a snapshot is installed
     */
    StateTransfer(
            ConsensusContext context,
            Writer self,
            EngineOptions options,
            CheckpointStore checkpoint,
            Agent agent,
            EngineInbox engine,
            LongConsumer replaced) {
        this.context = context;
        this.self = self;
        this.options = options;
        this.checkpoint = checkpoint;
        this.agent = agent;
        this.engine = engine;
        this.replaced = replaced;
        this.spool = new Spool(context.host().disk(), context.directory());
        this.outgoing = new OutgoingSnapshots(context.peers());
        try {
            spool.clean();
        } catch (IOException e) {
            throw new ClusterException(Reason.IO, context.directory() + ": " + e.getMessage(), e);
        }
    }

    /** Starts requesting a snapshot, because the log begins after this member's position. */
    void begin(Progress progress) {
        LOG.atInfo()
                .addKeyValue("index", progress.applied())
                .log("the shared log was trimmed past this member's state; requesting a snapshot");
        waiting = true;
        earlierRequests = 0;
        requestSnapshot();
    }

    /** Returns a one-line status for the operator, or an empty string. Thread-safe. */
    String text() {
        if (!refusal.isEmpty()) {
            return refusal;
        }
        return waiting ? "the shared log was trimmed past this member's state: waiting for a snapshot" : "";
    }

    boolean isWaiting() {
        return waiting;
    }

    private void requestSnapshot() {
        if (waiting && refusal.isEmpty()) {
            // While a snapshot is arriving, reuse the request ID, so that the other members retain the records that
            // follow that snapshot. The first request after a restart always gets a new ID, even if a snapshot that was
            // requested before the restart is still arriving.
            if (earlierRequests == 0 || !spool.isBusy()) {
                request = context.host().clock().nanoTime() & Long.MAX_VALUE;
                earlierRequests++;
            }
            long which = request;
            long before = earlierRequests - 1;
            engine.post(() -> append(which, before));
            agent.schedule(RETRY_ELECTIONS * options.electionNanos(), this::requestSnapshot);
        }
    }

    /**
     * Repeats the snapshot request on behalf of the apply thread, while that thread is busy installing the snapshot.
     * Without these repeats, the other members would trim the records that follow the snapshot. Runs on the engine
     * thread.
     */
    void repeatRequest(long now) {
        Appended last = appended;
        if (last != null && waiting && spool.isBusy() && now - last.at() >= REPEAT_NANOS) {
            append(last.request(), last.earlierRequests());
        }
    }

    private void append(long which, long before) {
        appended = new Appended(which, before, context.host().clock().nanoTime());
        engine.appendWanted(which, before);
    }

    /**
     * Handles a snapshot request. Only one member sends the snapshot. Each time the request is repeated, the next
     * member becomes the sender: first the leader and the other voters, then the learners.
     */
    void wanted(long member, Progress progress, long which, long times) {
        List<Long> others = new ArrayList<>(progress.membership().voters());
        others.remove(member);
        others.sort(null);
        long leader = progress.claim().leader().member();
        Collections.rotate(others, -Math.max(0, others.indexOf(leader)));
        progress.membership().learners().stream()
                .filter(id -> id != member)
                .sorted()
                .forEach(others::add);
        if (!others.isEmpty() && others.get(Math.floorMod(times, others.size())) == self.member()) {
            outgoing.send(member, which, progress, checkpoint.key().header(), context.stateMachine()::openSnapshot);
        }
    }

    /** Starts receiving a snapshot. Called on the receiving thread, not the apply thread. */
    SnapshotReceiver receive(byte[] message) throws IOException {
        return spool.receive(SnapshotHead.decode(message), head -> {
            if (!agent.offer(() -> arrived(head))) {
                spool.forget();
            }
        });
    }

    private void arrived(SnapshotHead head) {
        long applied = context.stateMachine().appliedIndex();
        if (!waiting
                || head.meta().index() < applied
                || head.position() <= checkpoint.now().resume(applied)) {
            spool.forget();
            return;
        }
        try {
            // Save the checkpoint first. It is valid for both the old and the new state.
            checkpoint.takeKey(head.key());
            checkpoint.replacing(head.checkpoint());
        } catch (ClusterException e) {
            refusal = String.valueOf(e.getMessage());
            spool.forget();
            return;
        } catch (IOException e) {
            context.host().fatal("cannot save the shared log checkpoint: " + e.getMessage(), e);
        }
        // Use a new task, which runs after the disk write has completed.
        if (!agent.offer(() -> install(head))) {
            spool.forget();
        }
    }

    private void install(SnapshotHead head) {
        try {
            if (head.meta().index() > context.stateMachine().appliedIndex()) {
                spool.install(head, context.stateMachine());
            }
            waiting = false;
        } catch (IOException e) {
            LOG.atError()
                    .addKeyValue("error", String.valueOf(e.getMessage()))
                    .log("cannot install the snapshot; requesting another");
        }
        spool.forget();
        if (!waiting) {
            LOG.atInfo().addKeyValue("index", head.meta().index()).log("installed a snapshot");
            replaced.accept(head.position());
        }
    }
}
