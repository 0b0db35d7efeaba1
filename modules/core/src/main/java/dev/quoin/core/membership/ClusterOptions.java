package dev.quoin.core.membership;

import java.time.Duration;

/**
 * Options for cluster membership.
 *
 * @param maxLearners the maximum number of learners
 * @param strictReconfig whether membership changes that endanger the quorum are rejected
 * @param electionTimeout how long members wait for a leader before they campaign
 * @param repairAttempts the limit on a series of automatic repairs of one member; 0 disables automatic repair
 * @param leaderPriority this member's priority for leadership, from 0 to {@link #MAX_PRIORITY}
 * @param readReplica whether this member serves all requests while it is a learner
 */
public record ClusterOptions(
        int maxLearners,
        boolean strictReconfig,
        Duration electionTimeout,
        int repairAttempts,
        int leaderPriority,
        boolean readReplica) {
    /** The highest leader priority. It is also the priority of members that do not report one. */
    public static final int MAX_PRIORITY = 100;

    /** etcd's defaults. */
    public static final ClusterOptions DEFAULT = new ClusterOptions(1, true, Duration.ofSeconds(1));

    /** Creates options with etcd's features only. */
    public ClusterOptions(int maxLearners, boolean strictReconfig, Duration electionTimeout) {
        this(maxLearners, strictReconfig, electionTimeout, 0, MAX_PRIORITY, false);
    }

    /** Returns true if automatic repair is enabled. */
    public boolean repairs() {
        return repairAttempts > 0;
    }
}
