package dev.quoin.core.maintenance;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Clock;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.MemberAttributes;
import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.cluster.MemberInfo;
import dev.quoin.core.cluster.SharedIds;
import dev.quoin.core.propose.PendingRequests;
import dev.quoin.core.propose.Proposal;
import dev.quoin.core.propose.Proposer;
import dev.quoin.core.read.LinearizableReads;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.rpc.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Runs a member's periodic maintenance, a few times a second: it publishes the member's name, client URLs and
 * {@link SharedIds} to the cluster, checks the quota, and times out pending requests.
 */
public final class PeriodicMaintenance {

    private static final long TICK = 200_000_000L;
    /** The tick interval while the log is idle. */
    private static final long IDLE_TICK = 5 * TICK;

    private static final long FIRST_TICK = 2_000_000L;
    /** A lost proposal of the member's attributes is retried after this many ticks. */
    private static final int RETRY_TICKS = 25;

    /** The interval at which a member looks for new requests for IDs while one is open, as during a migration. */
    private static final long SHARING_TICK = 20_000_000L;

    private final Clock clock;
    private final Store store;
    private final ConsensusNode consensus;
    private final Proposer proposer;
    private final PendingRequests pending;
    private final Quota quota;
    private final MemberInfo info;
    private final Agent agent;
    private final CatchUpDetector catchingUp;
    private final List<Runnable> waiting = new ArrayList<>();
    private final CompletableFuture<Void> idMismatch = new CompletableFuture<>();
    private BooleanSupplier isBehind = () -> false;
    private boolean published;
    private boolean isPublishing;
    private int ticksUntilRetry;
    private long seenIndex;

    /** Creates the maintenance task. {@code electionNanos} is the election timeout. */
    public PeriodicMaintenance(
            MemberContext context,
            Proposer proposer,
            LinearizableReads reads,
            PendingRequests pending,
            Quota quota,
            MemberInfo info,
            long electionNanos) {
        this.agent = context.agent();
        this.clock = context.clock();
        this.store = context.store();
        this.consensus = context.consensus();
        this.proposer = proposer;
        this.pending = pending;
        this.quota = quota;
        this.info = info;
        this.catchingUp = new CatchUpDetector(consensus, reads, agent, clock, electionNanos, this::notifyIfReady);
    }

    /** Starts the task. The member does not become ready while {@code isBehind} returns true. */
    public void start(BooleanSupplier isBehind) {
        this.isBehind = isBehind;
        agent.offer(this::tick);
        if (info.directoryId() != 0) {
            whenReady(this::shareIds);
        }
    }

    /** Runs a task if the state has another data directory ID for this member, which can then never become ready. */
    public void onDirectoryIdMismatch(Runnable task) {
        idMismatch.thenRun(task);
    }

    public void whenReady(Runnable task) {
        agent.offer(() -> {
            waiting.add(task);
            notifyIfReady();
        });
    }

    /**
     * Checks the quota immediately after an operator's action.
     *
     * @param seen runs on any thread once the result applies to new requests
     */
    public void recheckQuota(Runnable seen) {
        if (!agent.offer(() -> quota.recheck(seen))) {
            seen.run();
        }
    }

    /** Appends an entry that changes nothing, by publishing this member's attributes again. Thread-safe. */
    public void advanceLog() {
        agent.offer(() -> {
            if (published && consensus.status().leaderId() != 0) {
                publish();
            }
        });
    }

    private void tick() {
        pending.expire(clock.nanoTime());
        ConsensusStatus status = consensus.status();
        if (status.leaderId() != 0 && --ticksUntilRetry < 0 && !published) {
            publishIfNeeded();
        }
        if (published) {
            quota.poll();
            // Published attributes do not prove that this member is up to date, because they may have been published
            // before a restart. The member must also catch up before it serves clients.
            catchingUp.poll(isBehind);
        }
        store.clientViews().poll(clock.nanoTime(), quota.isVolumeFull());
        boolean idle = status.lastIndex() == seenIndex;
        seenIndex = status.lastIndex();
        agent.schedule(published && catchingUp.isOver() ? idle ? IDLE_TICK : TICK : FIRST_TICK, this::tick);
    }

    private void publishIfNeeded() {
        try (StoreView view = store.openView()) {
            Member self = ClusterTable.member(view.backend(), info.id());
            long recorded = ClusterTable.directoryId(view.backend(), info.id());
            published = self != null && isKnownAs(self) && recorded == info.directoryId();
            if (recorded != 0 && recorded != info.directoryId()) {
                // This member must not publish, because a peer that lacks the recorded ID would accept the new one.
                // Without a quorum, there may be no peer that reports the mismatch.
                if (!consensus.needsQuorum()) {
                    idMismatch.complete(null);
                }
            } else if (self != null && !published) {
                publish();
            }
        }
    }

    /** Begins after this member has caught up, so that it does not ask for IDs that are in its backlog. */
    private void shareIds() {
        long pause;
        try (StoreView view = store.openView()) {
            long recorded = ClusterTable.directoryId(view.backend(), info.id());
            if (!isPublishing
                    && consensus.status().leaderId() != 0
                    && (recorded == 0 || recorded == info.directoryId())
                    && ClusterTable.member(view.backend(), info.id()) != null
                    && (recorded == 0 || SharedIds.isDue(view.backend()))) {
                publish();
            }
            pause = SharedIds.hasOpenRequest(view.backend()) ? SHARING_TICK : IDLE_TICK;
        }
        agent.schedule(pause, this::shareIds);
    }

    private boolean isKnownAs(Member self) {
        return self.getName().equals(info.name()) && self.getClientURLsList().equals(info.clientUrls());
    }

    private void publish() {
        byte[] request;
        try (StoreView view = store.openView()) {
            request = MemberAttributes.request(info, view.backend()).toByteArray();
        }
        ticksUntilRetry = RETRY_TICKS;
        isPublishing = true;
        proposer.propose(
                Proposal.own(InternalRaftRequest.CLUSTER_MEMBER_ATTR_SET_FIELD_NUMBER, request),
                outcome -> agent.schedule(0, () -> {
                    ticksUntilRetry = 0;
                    isPublishing = false;
                }));
    }

    private void notifyIfReady() {
        if (catchingUp.isOver()) {
            waiting.forEach(Runnable::run);
            waiting.clear();
        }
    }
}
