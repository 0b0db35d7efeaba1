package dev.quoin.consensus.raft.algorithm.confchange;

import dev.quoin.consensus.raft.algorithm.confchange.ConfChangeException.Kind;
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

    /** Computes the result of any kind of change: a simple one, or one that enters or leaves a joint configuration. */
    public Result change(ConfChange change) {
        if (change.leavesJoint()) {
            return leaveJoint();
        }
        return change.entersJoint() ? enterJoint(change.autoLeave(), change.changes()) : simple(change.changes());
    }

    /** Enters a joint configuration and applies the changes to the incoming voters (Raft thesis, section 4.3). */
    public Result enterJoint(boolean autoLeave, List<SingleChange> changes) {
        ConfigDraft draft = draft();
        refuseIf(tracker.config().isJoint(), Kind.ALREADY_JOINT, "a joint configuration is already active");
        refuseIf(draft.voters().isEmpty(), Kind.NO_OUTGOING_VOTERS, "a joint configuration needs outgoing voters");
        draft.splitVoters(autoLeave);
        draft.apply(changes);
        return draft.finish();
    }

    /** Leaves the joint configuration, so that only the incoming voters form quorums. */
    public Result leaveJoint() {
        ConfigDraft draft = draft();
        refuseIf(!tracker.config().isJoint(), Kind.NOT_JOINT, "there is no joint configuration to leave");
        draft.joinVoters();
        return draft.finish();
    }

    /**
     * Computes the result of a simple change, which may affect at most one voter. This limit ensures that every old
     * majority overlaps every new majority (Raft thesis, section 4.1).
     */
    public Result simple(List<SingleChange> changes) {
        ConfigDraft draft = draft();
        refuseIf(tracker.config().isJoint(), Kind.SIMPLE_WHILE_JOINT, "the joint configuration must be left first");
        draft.apply(changes);
        refuseIf(
                draft.voters().differences(tracker.config().voters()) > 1,
                Kind.SEVERAL_VOTERS,
                "changing several voters at once requires a joint configuration");
        return draft.finish();
    }

    private ConfigDraft draft() {
        Invariants.check(tracker.config(), tracker.progress());
        return new ConfigDraft(tracker, lastIndex);
    }

    private static void refuseIf(boolean wrong, Kind kind, String why) {
        if (wrong) {
            throw new ConfChangeException(kind, why);
        }
    }
}
