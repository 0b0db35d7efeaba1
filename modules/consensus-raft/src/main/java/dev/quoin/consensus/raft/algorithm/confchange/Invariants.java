package dev.quoin.consensus.raft.algorithm.confchange;

import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.quorum.IdSet;
import dev.quoin.consensus.raft.algorithm.tracker.Progress;
import dev.quoin.consensus.raft.algorithm.tracker.ProgressMap;
import org.jspecify.annotations.Nullable;

/** Checks the invariants of a configuration and its progress map. */
final class Invariants {
    private Invariants() {}

    static void check(ConfState config, ProgressMap progress) {
        requireProgress(config.allVoters(), progress);
        requireProgress(config.learners(), progress);
        requireProgress(config.learnersNext(), progress);
        nextLearnersAreOutgoingVoters(config, progress);
        learnersDoNotVote(config, progress);
        require(
                config.isJoint() || config.learnersNext().isEmpty(),
                "only a joint configuration can have pending learners");
        require(config.isJoint() || !config.autoLeave(), "only a joint configuration can be left automatically");
    }

    private static void requireProgress(IdSet ids, ProgressMap progress) {
        for (long id : ids.toArray()) {
            require(progress.get(id) != null, "missing replication state of member " + name(id));
        }
    }

    private static void nextLearnersAreOutgoingVoters(ConfState config, ProgressMap progress) {
        for (long id : config.learnersNext().toArray()) {
            require(config.votersOutgoing().contains(id), name(id) + " is a pending learner but no outgoing voter");
            require(!isLearner(progress.get(id)), name(id) + " is a pending learner but already tracked as a learner");
        }
    }

    private static void learnersDoNotVote(ConfState config, ProgressMap progress) {
        for (long id : config.learners().toArray()) {
            require(!config.allVoters().contains(id), name(id) + " is both a learner and a voter");
            require(isLearner(progress.get(id)), name(id) + " is a learner but tracked as a voter");
        }
    }

    private static boolean isLearner(@Nullable Progress progress) {
        return progress != null && progress.isLearner();
    }

    private static String name(long id) {
        return Long.toHexString(id);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new ConfChangeException(otherwise);
        }
    }
}
