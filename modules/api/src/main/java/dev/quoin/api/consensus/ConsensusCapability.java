package dev.quoin.api.consensus;

/**
 * An optional feature of a consensus engine. An engine with fixed membership, or one that uses a shared log without
 * elections, omits the features that do not apply.
 */
public enum ConsensusCapability {
    /** {@link ConsensusNode#change} changes the membership. Without this capability the membership is fixed. */
    MEMBER_CHANGES,
    /** {@link ConsensusNode#transferLeader} transfers leadership. */
    LEADER_TRANSFER,
    /** {@link Bootstrap#alone} restarts a member as a single-member cluster. */
    GOING_ON_ALONE,
    /** {@link ConsensusProvider#openLog} opens a log for inspection. */
    LOG_VIEW,
    /** {@link ConsensusProvider#createLog} creates a log that continues from an imported state. */
    LOG_SEED,
    /**
     * An external service stores the log, so the member's directory holds no commands. If the member is configured to
     * encrypt its disk, an engine with this capability must also encrypt the data that it sends to the service. An
     * engine that cannot encrypt that data must refuse to open.
     */
    LOG_ELSEWHERE
}
