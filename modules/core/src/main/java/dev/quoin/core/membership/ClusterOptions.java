package dev.quoin.core.membership;

import java.time.Duration;

/**
 * Options for cluster membership.
 *
 * @param maxLearners the maximum number of learners
 * @param strictReconfig whether membership changes that endanger the quorum are rejected
 * @param electionTimeout how long members wait for a leader before they campaign
 */
public record ClusterOptions(int maxLearners, boolean strictReconfig, Duration electionTimeout) {
    /** etcd's defaults. */
    public static final ClusterOptions DEFAULT = new ClusterOptions(1, true, Duration.ofSeconds(1));
}
