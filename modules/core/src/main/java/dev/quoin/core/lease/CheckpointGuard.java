package dev.quoin.core.lease;

import dev.quoin.api.consensus.Priority;
import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.propose.Proposal;
import dev.quoin.core.propose.Proposer;
import dev.quoin.core.read.LinearizableReads;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.rpc.LeaseCheckpoint;
import dev.quoin.protocol.rpc.LeaseCheckpointRequest;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a cluster with etcd members free of lease checkpoints. By default, an etcd leader obeys a checkpoint but never
 * clears it, so a renewal would report the full TTL and grant only the checkpointed time.
 *
 * <p>The guard prevents new checkpoints, and clears the stored ones once per term. Followers clear them too, because
 * the leader may run etcd. That is safe, because clearing can only extend a lease. Its state belongs to the member's
 * agent.
 */
public final class CheckpointGuard implements LeaseProposals {
    private static final int LEASES_PER_STEP = 1000;
    private static final long NONE = -1;

    private final LeaseProposals proposals;
    private final MemberContext member;
    private final LinearizableReads reads;
    private final Proposer proposer;
    private final BooleanSupplier hasEtcd;
    private long clearedTerm = NONE;

    /** Wraps the lessor's proposals, and starts to check for etcd members. */
    public CheckpointGuard(
            LeaseProposals proposals,
            MemberContext member,
            LinearizableReads reads,
            Proposer proposer,
            BooleanSupplier hasEtcd) {
        this.proposals = proposals;
        this.member = member;
        this.reads = reads;
        this.proposer = proposer;
        this.hasEtcd = hasEtcd;
        checkLater();
    }

    @Override
    public void revoke(List<Expired> leases) {
        proposals.revoke(leases);
    }

    @Override
    public void checkpoint(LeaseCheckpointRequest request, Consumer<@Nullable EtcdError> done) {
        proposals.checkpoint(request, done);
    }

    @Override
    public boolean mayCheckpoint() {
        return !hasEtcd.getAsBoolean();
    }

    private void checkLater() {
        member.agent().schedule(LeaseTiming.SECOND, this::check);
    }

    private void check() {
        long term = mayCheckpoint() ? NONE : member.consensus().status().term();
        if (term == NONE || term == clearedTerm) {
            finish(term);
        } else {
            reads.barrier(
                    Priority.NORMAL, () -> member.agent().schedule(0, () -> clear(term, null)), error -> checkLater());
        }
    }

    private void finish(long term) {
        clearedTerm = term;
        checkLater();
    }

    private void clear(long term, byte @Nullable [] from) {
        LeaseCheckpointRequest.Builder request = LeaseCheckpointRequest.newBuilder();
        byte[] next;
        try (StoreView view = member.store().openView()) {
            next = LeaseTable.forSome(view.backend(), from, view.tuning().chunkRows(LEASES_PER_STEP), row -> {
                if (row.remainingSeconds() > 0) {
                    request.addCheckpoints(LeaseCheckpoint.newBuilder().setID(row.id()));
                }
            });
        }
        Runnable proceed = next == null ? () -> finish(term) : () -> clear(term, next);
        if (request.getCheckpointsCount() == 0) {
            member.agent().schedule(0, proceed);
        } else {
            proposer.propose(
                    Proposal.own(
                            InternalRaftRequest.LEASE_CHECKPOINT_FIELD_NUMBER,
                            request.build().toByteArray()),
                    outcome -> member.agent().schedule(0, outcome.error() == null ? proceed : this::checkLater));
        }
    }
}
