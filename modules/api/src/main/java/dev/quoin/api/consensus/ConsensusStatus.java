package dev.quoin.api.consensus;

import java.util.Map;

/**
 * A member's view of the log and the cluster at one point in time.
 *
 * @param term the current term, which never decreases and increases on every leader change
 * @param leaderId the leader's ID; 0 if there is no known leader
 * @param leader true if this member is the leader
 * @param learner true when this member has no vote
 * @param commitIndex the last index that is known to be committed
 * @param appliedIndex the last index that the state machine has applied
 * @param firstIndex the first index that the log still holds
 * @param lastIndex the last index in the log
 * @param logBytes the size of the log on disk, in bytes
 * @param membership the configuration in effect
 * @param matchIndex on a leader, the index up to which each other member's log is known to match; empty on other
 *     members, and in engines that do not track it
 */
public record ConsensusStatus(
        long term,
        long leaderId,
        boolean leader,
        boolean learner,
        long commitIndex,
        long appliedIndex,
        long firstIndex,
        long lastIndex,
        long logBytes,
        Membership membership,
        Map<Long, Long> matchIndex) {}
