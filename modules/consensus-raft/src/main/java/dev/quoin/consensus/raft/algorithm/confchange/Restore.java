package dev.quoin.consensus.raft.algorithm.confchange;

import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.quorum.IdSet;
import dev.quoin.consensus.raft.algorithm.tracker.ProgressTracker;
import java.util.ArrayList;
import java.util.List;

/**
 * Rebuilds a stored configuration by applying a sequence of changes to an empty configuration. Because the changes are
 * validated as usual, the stored configuration is validated too.
 */
public final class Restore {
    private Restore() {}

    /**
     * Activates a configuration on an empty tracker.
     *
     * @throws ConfChangeException if the configuration is invalid
     */
    public static void into(ProgressTracker tracker, ConfState config, long lastIndex) {
        // Add the outgoing voters first; they temporarily form the whole configuration.
        for (long id : config.votersOutgoing().toArray()) {
            simple(tracker, lastIndex, new SingleChange(ChangeType.ADD_NODE, id));
        }
        List<SingleChange> incoming = incoming(config);
        if (config.isJoint()) {
            use(tracker, new Changer(tracker, lastIndex).enterJoint(config.autoLeave(), incoming));
            return;
        }
        for (SingleChange change : incoming) {
            simple(tracker, lastIndex, change);
        }
    }

    /**
     * Returns changes that remove all outgoing voters and add the members of the incoming configuration. The changes
     * also add the members in {@code learnersNext} as learners. Those members are still outgoing voters, so they become
     * learners only when the joint configuration ends.
     */
    private static List<SingleChange> incoming(ConfState config) {
        List<SingleChange> changes = new ArrayList<>();
        add(changes, ChangeType.REMOVE_NODE, config.votersOutgoing());
        add(changes, ChangeType.ADD_NODE, config.voters());
        add(changes, ChangeType.ADD_LEARNER_NODE, config.learners());
        add(changes, ChangeType.ADD_LEARNER_NODE, config.learnersNext());
        return changes;
    }

    private static void add(List<SingleChange> changes, ChangeType type, IdSet ids) {
        for (long id : ids.toArray()) {
            changes.add(new SingleChange(type, id));
        }
    }

    private static void simple(ProgressTracker tracker, long lastIndex, SingleChange change) {
        use(tracker, new Changer(tracker, lastIndex).simple(List.of(change)));
    }

    private static void use(ProgressTracker tracker, Changer.Result result) {
        tracker.switchTo(result.config(), result.progress());
    }
}
