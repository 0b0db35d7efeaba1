package dev.quoin.node;

import dev.quoin.api.consensus.MemberChange;
import dev.quoin.control.membership.Removal;
import dev.quoin.core.apply.ApplyListener;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.peer.PeerDirectory;
import dev.quoin.core.propose.PendingRequests;
import dev.quoin.core.propose.Proposer;
import dev.quoin.core.read.ConfirmedReads;
import dev.quoin.core.store.RevisionEvents;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.rpc.Member;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Forwards the state machine's events to the other components of the member. */
final class AppliedEvents implements ApplyListener {
    private final StorageParts storage;
    private final PendingRequests pending;
    private final PeerDirectory directory;
    private final Removal removal;
    private final ConfirmedReads reads;
    private final ToLongFunction<List<Long>> successors;
    private final long ownId;
    private volatile @Nullable Proposer proposer;
    private volatile long leaderChanges;
    private long lastLeader;

    AppliedEvents(
            StorageParts storage,
            PendingRequests pending,
            PeerDirectory directory,
            Removal removal,
            ConfirmedReads reads,
            ToLongFunction<List<Long>> successors,
            long ownId) {
        this.storage = storage;
        this.pending = pending;
        this.directory = directory;
        this.removal = removal;
        this.reads = reads;
        this.successors = successors;
        this.ownId = ownId;
    }

    /**
     * Sets the proposer. The proposer is created after this object, because it needs the engine, and the engine needs
     * the state machine.
     */
    void proposer(Proposer made) {
        proposer = made;
    }

    /** Returns the number of leader changes seen. */
    long leaderChanges() {
        return leaderChanges;
    }

    @Override
    public void appended(long index, byte[] command) {
        storage.lessor.revocations().appended(index, command);
    }

    @Override
    public void applied(long index) {
        storage.lessor.revocations().applied(index);
        storage.watches.checkPermissions();
        reads.applied(index);
    }

    @Override
    public void committed(List<RevisionEvents> revisions) {
        // Update leases before watches. Once a client has seen the deletion of a lease's keys, it must not be able to
        // renew the lease.
        storage.lessor.committed();
        if (!revisions.isEmpty()) {
            storage.watches.published(revisions);
        }
        storage.compactor.committed();
        storage.quotas.committed(revisions);
        storage.limits.committed(revisions);
    }

    @Override
    public void applyingLargeRequest() {
        storage.lessor.applying();
    }

    // The non-atomic update is safe, because only one thread at a time writes the count.
    @SuppressWarnings("NonAtomicVolatileUpdate")
    @Override
    public void leaderChanged(long term, long leaderId) {
        storage.headers.term(term);
        Proposer offered = proposer;
        if (leaderId != 0 && leaderId != lastLeader) {
            leaderChanges++;
        }
        lastLeader = leaderId;
        if (leaderId != 0) {
            pending.leaderFound(term);
            if (offered != null) {
                offered.leaderFound();
            }
        }
        storage.lessor.term(term);
        storage.lessor.leading(leaderId == ownId);
    }

    @Override
    public long chooseSuccessor(List<Long> candidates) {
        return successors.applyAsLong(candidates);
    }

    @Override
    public void memberChanged(MemberChange change) {
        updatePeers();
    }

    @Override
    public void load() {
        try (StoreView view = storage.store.openView()) {
            storage.auth.load(view.backend());
        }
        storage.lessor.storeReplaced();
        storage.quotas.load();
        storage.limits.load();
        updatePeers();
    }

    @Override
    public void stateReplaced() {
        storage.watches.storeReplaced();
        storage.compactor.storeReplaced();

        storage.hashes.storeReplaced();
        storage.hashCache.storeReplaced();
        storage.usage.storeReplaced();
    }

    /** Updates the transport's peers from the stored members, and detects this member's own removal. */
    private void updatePeers() {
        try (StoreView view = storage.store.openView()) {
            List<Member> members = ClusterTable.members(view.backend());
            directory.update(members);
            storage.heap.reserveForPeers(Math.max(0, members.size() - 1));
            List<Long> removed = ClusterTable.removed(view.backend());
            directory.removed(removed);
            if (removed.contains(ownId)) {
                removal.applied(members);
            }
        }
    }
}
