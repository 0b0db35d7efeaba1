package dev.quoin.consensus.raft.algorithm.confchange;

import dev.quoin.consensus.raft.algorithm.confchange.ConfChangeException.Kind;
import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.quorum.IdSet;
import dev.quoin.consensus.raft.algorithm.tracker.Progress;
import dev.quoin.consensus.raft.algorithm.tracker.ProgressMap;
import dev.quoin.consensus.raft.algorithm.tracker.ProgressTracker;

/**
 * A configuration under construction. The draft works on copies of the active configuration and progress, so an invalid
 * change has no effect.
 */
final class ConfigDraft {
    private final ProgressTracker tracker;
    private final long lastIndex;
    private final ProgressMap progress;
    private IdSet voters;
    private IdSet outgoing;
    private IdSet learners;
    private IdSet learnersNext;
    private boolean autoLeave;

    ConfigDraft(ProgressTracker tracker, long lastIndex) {
        this.tracker = tracker;
        this.lastIndex = lastIndex;
        progress = tracker.progress().successor();
        ConfState config = tracker.config();
        voters = config.voters();
        outgoing = config.votersOutgoing();
        learners = config.learners();
        learnersNext = config.learnersNext();
        autoLeave = config.autoLeave();
    }

    IdSet voters() {
        return voters;
    }

    /** Enters the joint state. Later changes affect only the incoming voters. */
    void splitVoters(boolean leaveAutomatically) {
        outgoing = voters;
        autoLeave = leaveAutomatically;
    }

    /** Leaves the joint state and drops the progress of members that are neither voters nor learners. */
    void joinVoters() {
        for (long id : learnersNext.toArray()) {
            learners = learners.with(id);
            require(id).setLearner(true);
        }
        learnersNext = IdSet.EMPTY;
        for (long id : outgoing.toArray()) {
            if (!voters.contains(id) && !learners.contains(id)) {
                progress.remove(id);
            }
        }
        outgoing = IdSet.EMPTY;
        autoLeave = false;
    }

    void apply(Iterable<SingleChange> changes) {
        for (SingleChange change : changes) {
            if (change.nodeId() != 0) {
                apply(change);
            }
        }
        if (voters.isEmpty()) {
            throw new ConfChangeException(Kind.NO_VOTERS_LEFT, "the change would leave no voter");
        }
    }

    private void apply(SingleChange change) {
        switch (change.type()) {
            case ADD_NODE -> makeVoter(change.nodeId());
            case ADD_LEARNER_NODE -> makeLearner(change.nodeId());
            case REMOVE_NODE -> remove(change.nodeId());
            case UPDATE_NODE -> {}
        }
    }

    private void makeVoter(long id) {
        voters = voters.with(id);
        Progress known = progress.get(id);
        if (known == null) {
            progress.put(id, newMember(false));
            return;
        }
        known.setLearner(false);
        learners = learners.without(id);
        learnersNext = learnersNext.without(id);
    }

    private void makeLearner(long id) {
        Progress known = progress.get(id);
        if (known == null) {
            learners = learners.with(id);
            progress.put(id, newMember(true));
            return;
        }
        if (known.isLearner()) {
            return;
        }
        remove(id);
        progress.put(id, known);
        if (outgoing.contains(id)) {
            // A member is never both a voter and a learner, so an outgoing voter becomes a learner only when the joint
            // configuration ends.
            learnersNext = learnersNext.with(id);
        } else {
            known.setLearner(true);
            learners = learners.with(id);
        }
    }

    private void remove(long id) {
        voters = voters.without(id);
        learners = learners.without(id);
        learnersNext = learnersNext.without(id);
        if (!outgoing.contains(id)) {
            progress.remove(id);
        }
    }

    /**
     * Creates the progress of a new member. Probing starts at the end of the leader's log. The member's log is probably
     * empty, but the leader learns that from the first response.
     */
    private Progress newMember(boolean learner) {
        return tracker.newMember(Math.max(lastIndex, 1), learner);
    }

    private Progress require(long id) {
        Progress found = progress.get(id);
        if (found == null) {
            throw new ConfChangeException("missing replication state of member " + Long.toHexString(id));
        }
        return found;
    }

    Changer.Result finish() {
        ConfState config = new ConfState(voters, outgoing, learners, learnersNext, autoLeave);
        Invariants.check(config, progress);
        return new Changer.Result(config, progress);
    }
}
