package dev.quoin.consensus.raft.algorithm;

import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.message.HardState;
import dev.quoin.consensus.raft.algorithm.tracker.ProgressMap;

/**
 * A point-in-time copy of a member's state.
 *
 * @param id the member ID
 * @param hardState the persistent state
 * @param softState the volatile state
 * @param applied the highest index reported as applied
 * @param leadTransferee the target of a leadership transfer, or 0
 * @param config the active configuration
 * @param progress the progress of all members on a leader; otherwise empty
 */
public record RaftStatus(
        long id,
        HardState hardState,
        SoftState softState,
        long applied,
        long leadTransferee,
        ConfState config,
        ProgressMap progress) {}
