package dev.quoin.consensus.raft.runtime.member;

import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.consensus.StateMachine;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.consensus.raft.algorithm.confchange.ChangeType;
import dev.quoin.consensus.raft.algorithm.confchange.ConfChangeCodec;
import dev.quoin.consensus.raft.algorithm.confchange.SingleChange;
import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.HardState;
import dev.quoin.consensus.raft.algorithm.quorum.IdSet;
import dev.quoin.consensus.raft.coverage.RaftBranch;
import dev.quoin.consensus.raft.wal.LogStore;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forces a single-member cluster after the other members are permanently lost. This class appends entries that remove
 * those members, and marks the whole log as committed. Runs before any thread starts.
 *
 * <p>Entries are kept even if they are not known to be committed. Some of them may have been acknowledged to clients,
 * and no other member is left to tell which ones.
 */
public final class ForcedCluster {
    private static final Logger LOG = LoggerFactory.getLogger(ForcedCluster.class);

    private final LogStore log;
    private final long ownId;
    private final StateMachine machine;

    private ForcedCluster(LogStore log, ConsensusContext context) {
        this.log = log;
        this.ownId = context.identity().memberId();
        this.machine = context.stateMachine();
    }

    /**
     * Appends the membership changes to the log and syncs it.
     *
     * @param self the change that makes this member a voter, by adding it or by promoting it from a learner; not used
     *     if this member is already a voter
     */
    public static void begin(LogStore log, ConsensusContext context, MemberChange self) {
        new ForcedCluster(log, context).begin(self);
    }

    private void begin(MemberChange self) {
        long last = log.lastIndex();
        HardState state = log.hardState();
        List<Entry> entries = new ArrayList<>();
        for (Entry change : changes(finalMembers(), self)) {
            entries.add(change.at(state.term(), last + 1 + entries.size()));
        }
        long end = last + entries.size();
        log.append(entries, new HardState(state.term(), state.vote(), end));
        log.flush(true);
        LOG.atWarn()
                .addKeyValue("local-member-id", Long.toHexString(ownId))
                .addKeyValue("commit-index", end)
                .addKeyValue("known-commit-index", state.commit())
                .log("forced a new cluster with this member as its only member");
    }

    private ConfState finalMembers() {
        long known = Math.max(machine.appliedIndex(), log.firstIndex() - 1);
        ConfState members =
                known == machine.appliedIndex() ? Memberships.toConfState(machine.membership()) : log.confState();
        for (Entry entry : LoggedChanges.after(log, known)) {
            boolean wasMember = members.contains(ownId);
            members = Memberships.after(members, ConfChangeCodec.decode(entry));
            if (wasMember && !members.contains(ownId)) {
                // The state machine never accepts a removed ID again.
                throw new ClusterException(
                        Reason.REJECTED,
                        "cannot force a new cluster: the member has been permanently removed from the cluster"
                                + " by entry " + entry.index()
                                + " of its log; use another member, or restore a snapshot of this data directory");
            }
        }
        return members;
    }

    private List<Entry> changes(ConfState members, MemberChange self) {
        if (members.isJoint()) {
            throw new ClusterException(
                    Reason.REJECTED, "cannot force a new cluster: the log ends in a joint configuration");
        }
        List<Entry> changes = new ArrayList<>();
        if (!members.voters().contains(ownId)) {
            RaftBranch.RAFT_LEARNER_FORCED.reached();
            byte[] context = members.learners().contains(ownId) ? Entry.NO_DATA : self.context();
            changes.add(ConfChangeCodec.singleProposal(0, Memberships.toSingleChange(self), context));
        }
        addRemovals(members.voters(), changes);
        addRemovals(members.learners(), changes);
        return changes;
    }

    private void addRemovals(IdSet ids, List<Entry> changes) {
        for (long id : ids.toArray()) {
            if (id != ownId) {
                SingleChange removal = new SingleChange(ChangeType.REMOVE_NODE, id);
                changes.add(ConfChangeCodec.singleProposal(0, removal, Entry.NO_DATA));
            }
        }
    }
}
