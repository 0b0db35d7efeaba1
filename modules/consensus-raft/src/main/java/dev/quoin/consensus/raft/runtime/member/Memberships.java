package dev.quoin.consensus.raft.runtime.member;

import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.consensus.StateMachine;
import dev.quoin.consensus.raft.algorithm.confchange.ChangeType;
import dev.quoin.consensus.raft.algorithm.confchange.Changer;
import dev.quoin.consensus.raft.algorithm.confchange.ConfChange;
import dev.quoin.consensus.raft.algorithm.confchange.ConfChangeCodec;
import dev.quoin.consensus.raft.algorithm.confchange.ConfChangeException;
import dev.quoin.consensus.raft.algorithm.confchange.Restore;
import dev.quoin.consensus.raft.algorithm.confchange.SingleChange;
import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.EntryType;
import dev.quoin.consensus.raft.algorithm.quorum.IdSet;
import dev.quoin.consensus.raft.algorithm.tracker.ProgressTracker;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Converts configurations and changes between the API's types and the algorithm's. */
public final class Memberships {
    private Memberships() {}

    public static ConfState toConfState(Membership membership) {
        return new ConfState(
                ids(membership.voters()),
                ids(membership.outgoingVoters()),
                ids(membership.learners()),
                ids(membership.nextLearners()),
                membership.autoLeave());
    }

    public static Membership toMembership(ConfState state) {
        return new Membership(
                set(state.voters()),
                set(state.learners()),
                set(state.votersOutgoing()),
                set(state.learnersNext()),
                state.autoLeave());
    }

    public static SingleChange toSingleChange(MemberChange change) {
        ChangeType type = switch (change.kind()) {
            case ADD_VOTER -> ChangeType.ADD_NODE;
            case ADD_LEARNER -> ChangeType.ADD_LEARNER_NODE;
            case REMOVE -> ChangeType.REMOVE_NODE;
            case UPDATE -> ChangeType.UPDATE_NODE;
        };
        return new SingleChange(type, change.memberId());
    }

    public static MemberChange toMemberChange(SingleChange change, byte[] context) {
        MemberChange.Kind kind = switch (change.type()) {
            case ADD_NODE -> MemberChange.Kind.ADD_VOTER;
            case ADD_LEARNER_NODE -> MemberChange.Kind.ADD_LEARNER;
            case REMOVE_NODE -> MemberChange.Kind.REMOVE;
            case UPDATE_NODE -> MemberChange.Kind.UPDATE;
        };
        return new MemberChange(kind, change.nodeId(), context);
    }

    /** Returns the membership changes in an entry; empty for a command or a corrupt entry. */
    public static List<MemberChange> changesIn(Entry entry) {
        if (entry.type() == EntryType.NORMAL) {
            return List.of();
        }
        try {
            ConfChange change = ConfChangeCodec.decode(entry);
            return change.changes().stream()
                    .map(single -> toMemberChange(single, change.context()))
                    .toList();
        } catch (ConfChangeException e) {
            return List.of();
        }
    }

    /**
     * Converts an entry to the form that etcd reads. For a normal entry, this converts the command. For a membership
     * change, it converts the context data.
     */
    public static Entry forEtcd(Entry entry, long member, StateMachine machine) {
        if (entry.type() == EntryType.NORMAL && entry.data().length > 0) {
            byte[] command = machine.commandForEtcd(entry.data(), member);
            return command == entry.data() ? entry : Entry.proposal(command).at(entry.term(), entry.index());
        }
        if (entry.type() != EntryType.CONF_CHANGE) {
            return entry;
        }
        ConfChange change = ConfChangeCodec.decode(entry);
        SingleChange single = change.changes().getFirst();
        byte[] context = machine.contextForEtcd(toMemberChange(single, change.context()));
        return Arrays.equals(context, change.context())
                ? entry
                : ConfChangeCodec.singleProposal(ConfChangeCodec.proposalId(entry), single, context)
                        .at(entry.term(), entry.index());
    }

    /**
     * Returns the configuration that results from a change.
     *
     * @throws dev.quoin.consensus.raft.algorithm.confchange.ConfChangeException if the change is not allowed
     */
    public static ConfState after(ConfState before, ConfChange change) {
        if (change.removesLastVoterOf(before)) {
            // Leaders refuse such an entry, but the log of etcd or of an earlier release may have one.
            return before;
        }
        // The algorithm computes configurations on a tracker. A temporary one suffices, because progress is not needed.
        ProgressTracker tracker = new ProgressTracker(1, Long.MAX_VALUE);
        Restore.into(tracker, before, 0);
        return new Changer(tracker, 0).change(change).config();
    }

    private static IdSet ids(Collection<Long> ids) {
        return IdSet.of(ids.stream().mapToLong(Long::longValue).toArray());
    }

    private static Set<Long> set(IdSet ids) {
        return Arrays.stream(ids.toArray()).boxed().collect(Collectors.toUnmodifiableSet());
    }
}
