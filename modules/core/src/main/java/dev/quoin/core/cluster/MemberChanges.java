package dev.quoin.core.cluster;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.storage.ReadView;
import dev.quoin.core.store.StoreTxn;
import dev.quoin.protocol.rpc.Member;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies membership changes to the tables, or vetoes them. Each change carries a {@link ChangeContext}. The checks and
 * their order match etcd's.
 */
public final class MemberChanges {
    private static final Logger LOG = LoggerFactory.getLogger(MemberChanges.class);
    /** etcd's default learner limit. */
    private static final int MAX_LEARNERS = 1;

    private final int maxLearners;

    /** Creates an instance with the default learner limit. */
    public MemberChanges() {
        this(MAX_LEARNERS);
    }

    /**
     * Creates an instance with a configured learner limit.
     *
     * @param maxLearners the limit for changes proposed by etcd members, because such changes carry no limit of their
     *     own
     */
    public MemberChanges(int maxLearners) {
        this.maxLearners = maxLearners;
    }

    /** Applies a change and returns null, or returns the veto. Used by the apply thread. */
    public @Nullable MemberVeto apply(StoreTxn txn, MemberChange change) {
        MemberVeto veto = veto(txn.backend(), change, maxLearners);
        if (veto != null) {
            LOG.atWarn()
                    .addKeyValue("member-id", Long.toHexString(change.memberId()))
                    .addKeyValue("change", change.kind())
                    .addKeyValue("error", veto.text())
                    .log("rejecting a membership change");
            return veto;
        }
        switch (change.kind()) {
            case ADD_VOTER, ADD_LEARNER -> add(txn, change);
            case REMOVE -> ClusterTable.remove(txn.tables(), change.memberId());
            case UPDATE -> update(txn, change);
        }
        RepairTable.applied(txn.tables(), change);
        return null;
    }

    /**
     * Returns the reason to reject a change, or null if the change is valid. Intended for changes that carry their own
     * learner limit.
     */
    public static @Nullable MemberVeto veto(ReadView state, MemberChange change) {
        return veto(state, change, MAX_LEARNERS);
    }

    private static @Nullable MemberVeto veto(ReadView state, MemberChange change, int ownLimit) {
        long id = change.memberId();
        if (ClusterTable.removed(state).contains(id)) {
            return MemberVeto.ID_REMOVED;
        }
        Member present = ClusterTable.member(state, id);
        return switch (change.kind()) {
            case ADD_VOTER ->
                ChangeContext.promotes(change)
                        ? promotionVeto(present)
                        : additionVeto(state, present, change, ownLimit);
            case ADD_LEARNER -> additionVeto(state, present, change, ownLimit);
            case REMOVE -> present == null ? MemberVeto.ID_NOT_FOUND : null;
            case UPDATE -> present == null ? MemberVeto.ID_NOT_FOUND : urlVeto(state, member(change));
        };
    }

    /**
     * Checks a promotion. If the learner no longer exists, the promotion must be rejected: it carries no URLs, so it
     * must not create a member.
     */
    private static @Nullable MemberVeto promotionVeto(@Nullable Member present) {
        if (present == null) {
            return MemberVeto.ID_NOT_FOUND;
        }
        return present.getIsLearner() ? null : MemberVeto.NOT_LEARNER;
    }

    private static @Nullable MemberVeto additionVeto(
            ReadView state, @Nullable Member present, MemberChange change, int ownLimit) {
        if (present != null) {
            return MemberVeto.ID_EXISTS;
        }
        Member added = member(change);
        if (added.getPeerURLsCount() == 0) {
            return MemberVeto.NO_PEER_URLS;
        }
        MemberVeto taken = urlVeto(state, added);
        if (taken != null) {
            return taken;
        }
        boolean learner = change.kind() == MemberChange.Kind.ADD_LEARNER;
        return learner && learners(state) >= ChangeContext.maxLearners(change, added, ownLimit)
                ? MemberVeto.TOO_MANY_LEARNERS
                : null;
    }

    private static @Nullable MemberVeto urlVeto(ReadView state, Member updated) {
        List<String> urls = updated.getPeerURLsList();
        boolean taken = ClusterTable.members(state).stream()
                .anyMatch(other -> other.getID() != updated.getID()
                        && other.getPeerURLsList().stream().anyMatch(urls::contains));
        return taken ? MemberVeto.PEER_URL_EXISTS : null;
    }

    private static long learners(ReadView state) {
        return ClusterTable.members(state).stream().filter(Member::getIsLearner).count();
    }

    private static void add(StoreTxn txn, MemberChange change) {
        Member member = ChangeContext.promotes(change) ? present(txn, change) : LearnerLimit.without(member(change));
        boolean learner = change.kind() == MemberChange.Kind.ADD_LEARNER;
        ClusterTable.put(txn.tables(), member.toBuilder().setIsLearner(learner).build());
    }

    private static void update(StoreTxn txn, MemberChange change) {
        ClusterTable.put(
                txn.tables(),
                present(txn, change).toBuilder()
                        .clearPeerURLs()
                        .addAllPeerURLs(member(change).getPeerURLsList())
                        .build());
    }

    /** Returns the stored member that a change refers to. The member exists, or the change would have been vetoed. */
    private static Member present(StoreTxn txn, MemberChange change) {
        return Objects.requireNonNull(ClusterTable.member(txn.backend(), change.memberId()));
    }

    private static Member member(MemberChange change) {
        try {
            return ChangeContext.member(change);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the context of a committed membership change cannot be decoded", e);
        }
    }
}
