package dev.quoin.consensus.raft.algorithm.quorum;

/** Looks up the index that each voter has acknowledged. */
@FunctionalInterface
public interface AckedIndexer {
    /** The result of {@link #ackedIndex} for a voter that has not responded. */
    long UNKNOWN = -1;

    /** Returns the highest index that a voter has acknowledged, or {@link #UNKNOWN}. */
    long ackedIndex(long voter);
}
