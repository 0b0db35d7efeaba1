package dev.quoin.core.lease;

import dev.quoin.api.consensus.Priority;
import dev.quoin.core.caller.Caller;
import dev.quoin.core.propose.Proposal;
import dev.quoin.core.propose.Proposer;
import dev.quoin.core.read.LinearizableReads;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.rpc.LeaseCheckpointRequest;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Proposes the lessor's revocations and checkpoints through the {@link Proposer}. */
public final class LeaseProposer implements LeaseProposals {
    private final LinearizableReads reads;
    private final Proposer proposer;
    private final Supplier<Caller> root;

    /** Creates the proposer. {@code root} supplies a user who may revoke any lease. */
    public LeaseProposer(LinearizableReads reads, Proposer proposer, Supplier<Caller> root) {
        this.reads = reads;
        this.proposer = proposer;
        this.root = root;
    }

    /**
     * Confirms leadership, checks the expiry again, and then proposes the revocations. The confirmation is needed
     * because a member that was paused may not know that it has lost leadership. Its proposals would then reach the new
     * leader, which may have renewed the leases.
     */
    @Override
    public void revoke(List<Expired> leases) {
        reads.barrier(Priority.URGENT, () -> revokeIfStillEnded(leases), error -> {
            // The expiry queue retries these leases.
        });
    }

    private void revokeIfStillEnded(List<Expired> leases) {
        for (Expired lease : leases) {
            if (lease.stillExpired().getAsBoolean()) {
                proposeRevocation(lease.id());
            }
        }
    }

    private void proposeRevocation(long id) {
        byte[] request = LeaseRevokeRequest.newBuilder().setID(id).build().toByteArray();
        Proposal revocation =
                Proposal.of(root.get(), InternalRaftRequest.LEASE_REVOKE_FIELD_NUMBER, ByteBuffer.wrap(request));
        proposer.proposeAsLeader(revocation, outcome -> {
            // If the proposal failed, the expiry queue retries the lease.
        });
    }

    @Override
    public void checkpoint(LeaseCheckpointRequest request, Consumer<@Nullable EtcdError> done) {
        proposer.proposeAsLeader(
                Proposal.own(InternalRaftRequest.LEASE_CHECKPOINT_FIELD_NUMBER, request.toByteArray()),
                outcome -> done.accept(outcome.error()));
    }
}
