package dev.quoin.consensus.raft.algorithm.read;

/**
 * A confirmed read.
 *
 * @param index the index that must be applied before the read proceeds
 * @param requestId the ID of the request
 */
public record ReadState(long index, long requestId) {}
