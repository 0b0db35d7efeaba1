package dev.quoin.consensus.raft.algorithm.confchange;

import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.tracker.ProgressMap;
import dev.quoin.consensus.raft.algorithm.tracker.ProgressTracker;
import java.util.List;

/**
 * Computes the result of a configuration change without activating it. Every method throws {@link ConfChangeException}
 * if the active configuration does not allow the change.
 */
public final class Changer {
    private final ProgressTracker tracker;
    private final long lastIndex;

    public Changer(ProgressTracker tracker, long lastIndex) {
        this.tracker = tracker;
        this.lastIndex = lastIndex;
    }

    /**
     * The result of a change.
     *
     * @param config the new configuration
     * @param progress the progress of its members: retained for existing members, fresh for added ones
     */
    public record Result(ConfState config, ProgressMap progress) {}

    /**
     * Computes the result of a simple change, or of entering or leaving a joint configuration, as the change specifies.
     */
    public Result change(ConfChange change) {
        if (change.leavesJoint()) {
            return leaveJoint();
        }
        return change.entersJoint() ? enterJoint(change.autoLeave(), change.changes()) : simple(change.changes());
    }

    /** Enters a joint configuration and applies the changes to the incoming voters (Raft thesis, section 4.3). */
    public Result enterJoint(boolean autoLeave, List<SingleChange> changes) {
        ConfigDraft draft = draft();
        refuseIf(tracker.config().isJoint(), "config is already joint");
        refuseIf(draft.voters().isEmpty(), "can't make a zero-voter config joint");
        draft.splitVoters(autoLeave);
        draft.apply(changes);
        return draft.finish();
    }

    /** Leaves the joint configuration, so that only the incoming voters form quorums. */
    public Result leaveJoint() {
        ConfigDraft draft = draft();
        refuseIf(!tracker.config().isJoint(), "can't leave a non-joint config");
        draft.joinVoters();
        return draft.finish();
    }

    /**
     * Applies changes that affect at most one voter, so that every old majority overlaps every new one (Raft thesis,
     * section 4.1).
     */
    public Result simple(List<SingleChange> changes) {
        ConfigDraft draft = draft();
        refuseIf(tracker.config().isJoint(), "can't apply simple config change in joint config");
        draft.apply(changes);
        refuseIf(
                draft.voters().differences(tracker.config().voters()) > 1,
                "more than one voter changed without entering joint config");
        return draft.finish();
    }

    private ConfigDraft draft() {
        Invariants.check(tracker.config(), tracker.progress());
        return new ConfigDraft(tracker, lastIndex);
    }

    private static void refuseIf(boolean wrong, String why) {
        if (wrong) {
            throw new ConfChangeException(why);
        }
    }
}
