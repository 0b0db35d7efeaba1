package dev.quoin.core.peer;

import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.core.cluster.ClusterHistory;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.MemberInfo;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.rpc.Member;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds that the only voter has founded its cluster a second time, because it has lost its disk. Its flags name no peer
 * to ask, so it relies on its former peers, which keep dialing it. Thread-safe.
 */
final class FounderGuard {
    /** The longest pause between two dials of a peer. */
    private static final long LISTEN_NANOS = Duration.ofSeconds(1).toNanos();

    /** No member on another machine can dial this URL, and the quick start uses it. */
    private static final List<String> DEFAULT_PEER_URLS = List.of("http://localhost:2380");

    private final Store store;
    private final MemberInfo self;

    /** True if this process began without a log and without peers, so that any peer is from a former cluster. */
    private final boolean isFirstStart;

    /** True until this member lists another voter, if its store is empty and it has not published its attributes. */
    private volatile boolean isFounding;

    private volatile boolean serves;
    private volatile @Nullable Stranger stranger;

    /** A peer that seems to know this member from another data directory. */
    private record Stranger(long memberId, long heardAt) {}

    /** Creates a guard. A member that joins a cluster {@code knowsPeers} from its start. */
    FounderGuard(Store store, MemberInfo self, boolean knowsPeers, boolean hasEmptyLog) {
        this.store = store;
        this.self = self;
        this.isFirstStart = hasEmptyLog && !knowsPeers;
        try (StoreView view = store.openView()) {
            isFounding =
                    !knowsPeers && view.revision() == Store.FIRST_REVISION && ClusterHistory.of(view.backend()) == null;
        }
    }

    boolean isFounding() {
        return isFounding;
    }

    /** Returns true while no client can have added a member. */
    boolean isListening() {
        return isFounding && !serves;
    }

    void stopListening() {
        serves = true;
    }

    /**
     * Handles a greeting or a message, while this member lists no other voter. Returns true if {@link #verdict} is due.
     *
     * @param directoryId the directory ID that the peer has on record for this member, or 0
     */
    boolean heard(long from, boolean isListed, long directoryId, long now) {
        boolean knowsOtherDirectory = directoryId != 0 && directoryId != self.directoryId();
        if (stranger == null && !isListed && ((isFirstStart && isFounding) || knowsOtherDirectory)) {
            stranger = new Stranger(from, now);
            return true;
        }
        return false;
    }

    /** Returns true until {@link #verdict} has judged a peer. Its messages would end the process without a record. */
    boolean isJudging() {
        return stranger != null;
    }

    /**
     * Returns the ID of a former peer, or 0. A member shows that it is the only voter by electing itself, so the
     * verdict may stay open for a moment. Reads the store.
     */
    long verdict(ConsensusStatus status, boolean listsOtherVoter, long now) {
        Stranger suspect = stranger;
        if (listsOtherVoter) {
            isFounding = false;
            stranger = null;
        } else if (suspect != null && status.leader()) {
            if (isFormerPeer(suspect.memberId)) {
                return suspect.memberId;
            }
            stranger = null;
        } else if (suspect != null && status.lastIndex() == 0 && now - suspect.heardAt > LISTEN_NANOS) {
            // This member is joining, and was restarted before it had received any entry.
            isFounding = false;
            stranger = null;
        }
        return 0;
    }

    /** The peers of a restored member may still have the data from before the restore. */
    private boolean isFormerPeer(long id) {
        try (StoreView view = store.openView()) {
            ClusterHistory history = ClusterHistory.of(view.backend());
            return ClusterTable.member(view.backend(), id) == null
                    && !ClusterTable.removed(view.backend()).contains(id)
                    && (history == null || !history.restored());
        }
    }

    /** Returns true once a former peer would have dialed this member, or if it can have none. Reads the store. */
    boolean hasListened(long nanos) {
        if (!isFounding || isJudging()) {
            return !isJudging();
        }
        try (StoreView view = store.openView()) {
            Member own = ClusterTable.member(view.backend(), self.id());
            return nanos >= LISTEN_NANOS
                    || (own != null && own.getPeerURLsList().equals(DEFAULT_PEER_URLS));
        }
    }
}
