package dev.quoin.consensus.raft.runtime.member;

import dev.quoin.api.consensus.ElectionLimit;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.consensus.raft.algorithm.RaftNode;
import dev.quoin.consensus.raft.algorithm.Role;
import dev.quoin.consensus.raft.algorithm.StepResult;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import java.util.ArrayList;
import java.util.List;

/**
 * Readmits rolled-back members on the leader: commits an empty entry without them, and then forgets their progress. The
 * commit comes first, so that no acknowledgment of the member's former process is still queued. Owned by the raft
 * thread.
 */
public final class PendingReadmissions {
    private final List<Pending> pending = new ArrayList<>();

    private record Pending(long member, long index, long term, Completion<ElectionLimit> done) {}

    public void begin(RaftNode node, long member, Completion<ElectionLimit> done) {
        if (node.role() == Role.LEADER && node.propose(Entry.NO_DATA) == StepResult.OK) {
            pending.add(new Pending(member, node.lastIndex(), node.term(), done));
        } else {
            done.failed(notLeading());
        }
    }

    public void tick(RaftNode node) {
        for (Pending each : List.copyOf(pending)) {
            if (node.role() != Role.LEADER || node.term() != each.term) {
                pending.remove(each);
                each.done.failed(notLeading());
            } else if (node.committed() >= each.index) {
                pending.remove(each);
                node.forgetProgress(each.member);
                each.done.done(new ElectionLimit(each.index, each.term, each.term));
            }
        }
    }

    public void stop() {
        pending.forEach(each -> each.done.failed(new ClusterException(Reason.STOPPED, "the member is stopping")));
        pending.clear();
    }

    private static ClusterException notLeading() {
        return new ClusterException(Reason.LEADER_CHANGED, "this member does not lead");
    }
}
