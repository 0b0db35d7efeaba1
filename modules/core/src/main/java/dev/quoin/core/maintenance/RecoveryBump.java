package dev.quoin.core.maintenance;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.storage.StorageException;
import dev.quoin.core.cluster.BumpRequest;
import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.propose.Proposal;
import dev.quoin.core.propose.Proposer;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.RecoveryMark;
import dev.quoin.core.store.RevisionBump;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.internal.InternalRaftRequest;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a member with a {@link RecoveryMark} from serving until the cluster has raised its revision to the
 * {@link ClockRevision}. Owned by the member's agent.
 */
public final class RecoveryBump {
    /**
     * The peer RPC that sets the mark. Its request is the recovery's ID, or 0 to remove the mark. An empty request only
     * checks the member's clock. The response is empty.
     */
    public static final String RPC = "recovery-mark";

    private static final Logger LOG = LoggerFactory.getLogger(RecoveryBump.class);
    private static final long RETRY_NANOS = 100_000_000L;

    private final Agent agent;
    private final Clock clock;
    private final Store store;
    private final Proposer proposer;
    private final List<Runnable> waiting = new ArrayList<>();

    /** Once true, the member may serve, so a mark would come too late. */
    private boolean isDone;

    private boolean hasWarned;

    /** Creates the task. */
    public RecoveryBump(MemberContext context, Proposer proposer) {
        this.agent = context.agent();
        this.clock = context.clock();
        this.store = context.store();
        this.proposer = proposer;
    }

    /** Serves {@link #RPC}. Thread-safe. */
    public void mark(byte[] request, Completion<byte[]> response) {
        Runnable task = request.length == Long.BYTES
                ? () -> mark(ByteBuffer.wrap(request).getLong(), response)
                : () -> checkClock(response);
        if (!agent.offer(task)) {
            response.failed(new ClusterException(Reason.STOPPED, "the member is busy or stopping"));
        }
    }

    private void checkClock(Completion<byte[]> response) {
        long now = clock.wallMillis();
        if (isDone || ClockRevision.at(now) > store.revision()) {
            response.done(Keys.EMPTY);
        } else {
            response.failed(new ClusterException(
                    Reason.REJECTED,
                    "its clock shows " + Instant.ofEpochMilli(now) + ", and passes its revision only at "
                            + whenClockPasses(now) + "; set the time"));
        }
    }

    private Instant whenClockPasses(long now) {
        return Instant.ofEpochMilli(now).plus(ClockRevision.untilAbove(store.revision(), now));
    }

    private void mark(long id, Completion<byte[]> response) {
        if (isDone && id != RecoveryMark.NONE) {
            response.failed(new ClusterException(
                    Reason.REJECTED, "it has served clients since the loss; restart all members on an empty log"));
            return;
        }
        try {
            RecoveryMark.write(store, id);
        } catch (StorageException e) {
            response.failed(new ClusterException(Reason.IO, String.valueOf(e.getMessage()), e));
            return;
        }
        response.done(Keys.EMPTY);
    }

    /** Runs a task once the state has no mark. Must be called on the agent, after the member has caught up. */
    public void whenDone(Runnable task) {
        waiting.add(task);
        if (waiting.size() == 1) {
            advance();
        }
    }

    private void advance() {
        long recovery;
        long previous;
        try (StoreView view = store.openView()) {
            recovery = RecoveryMark.read(view.backend());
            previous = RevisionBump.read(view.backend());
        }
        if (isDone || recovery == RecoveryMark.NONE) {
            isDone = true;
            List<Runnable> tasks = List.copyOf(waiting);
            waiting.clear();
            tasks.forEach(Runnable::run);
            return;
        }
        long now = clock.wallMillis();
        if (isBehind(now)) {
            agent.schedule(RETRY_NANOS, this::advance);
            return;
        }
        byte[] request = new BumpRequest(recovery, previous, ClockRevision.at(now))
                .carrier()
                .toByteArray();
        proposer.propose(
                Proposal.own(InternalRaftRequest.LEASE_CHECKPOINT_FIELD_NUMBER, request),
                outcome -> agent.schedule(outcome.error() == null ? 0 : RETRY_NANOS, this::advance));
    }

    private boolean isBehind(long now) {
        boolean isBehind = ClockRevision.at(now) <= store.revision();
        if (isBehind && !hasWarned) {
            hasWarned = true;
            LOG.atWarn()
                    .addKeyValue("clock", Instant.ofEpochMilli(now))
                    .addKeyValue("until", whenClockPasses(now))
                    .addKeyValue("revision", store.revision())
                    .log("waiting for the clock, from which a recovered cluster takes its revision: set the time; if it"
                            + " is right, repeat the recovery with --bump-revision or --force-new-cluster-bump-amount");
        }
        return isBehind;
    }
}
