package dev.quoin.consensus.raft.algorithm.read;

/** The method by which a leader confirms its leadership before it serves a read. */
public enum ReadOnlyOption {
    /** Exchanges a round of heartbeats with a majority. */
    SAFE,
    /**
     * Assumes that no other leader is elected during the lease. Unsafe if clocks drift (Raft thesis, section 6.4.1).
     */
    LEASE_BASED
}
