package dev.quoin.consensus.raft.runtime;

import dev.quoin.consensus.raft.algorithm.message.StorageApplied;
import dev.quoin.consensus.raft.runtime.member.ChangeDecision;
import java.util.List;

/**
 * The work that the apply thread has completed since its last report.
 *
 * @param responses the responses to the apply requests, in order
 * @param changes the membership changes among the applied entries, in order
 */
record ApplyReport(List<StorageApplied> responses, List<ChangeDecision> changes) {
    /** Returns the last applied index. */
    long lastIndex() {
        return responses.getLast().entries().getLast().index();
    }
}
