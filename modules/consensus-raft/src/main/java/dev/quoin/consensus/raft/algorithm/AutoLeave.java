package dev.quoin.consensus.raft.algorithm;

import dev.quoin.consensus.raft.algorithm.confchange.ConfChange;
import dev.quoin.consensus.raft.algorithm.confchange.ConfChangeCodec;
import java.util.List;

/** Makes the leader leave a joint configuration that has the auto-leave flag. */
final class AutoLeave {
    private final RaftState raft;
    private final Proposals proposals;

    AutoLeave(RaftState raft, Proposals proposals) {
        this.raft = raft;
        this.proposals = proposals;
    }

    /**
     * Proposes to leave the joint configuration if it has the auto-leave flag and no other change can be pending. A
     * leadership transfer drops this proposal like any other, so the current or next leader retries after each applied
     * entry and each election timeout.
     */
    void ifDue() {
        long applied = raft.log.applying().applied();
        if (!raft.isLeader() || !raft.tracker.config().autoLeave() || applied < raft.pendingConfIndex) {
            return;
        }
        StepResult result = proposals.propose(List.of(ConfChangeCodec.proposal(ConfChange.leave())));
        if (result == StepResult.OK) {
            raft.trace.info("proposed to leave the joint configuration %s", raft.tracker.config());
        } else {
            raft.trace.debug(
                    "cannot propose to leave the joint configuration %s yet: %s",
                    raft.tracker.config(), result);
        }
    }
}
