package dev.quoin.consensus.raft.algorithm.message;

/**
 * Describes a snapshot of the state up to an index.
 *
 * @param index the last included index; 0 for no snapshot
 * @param term the term of that entry
 * @param confState the configuration as of that entry
 * @param data opaque bytes that may refer to the state machine's data, but do not contain it. That data is transferred
 *     outside the algorithm
 */
public record Snapshot(long index, long term, ConfState confState, byte[] data) {
    /** No snapshot. */
    public static final Snapshot EMPTY = new Snapshot(0, 0, ConfState.EMPTY, Entry.NO_DATA);

    /** Returns true if this value represents no snapshot. */
    public boolean isEmpty() {
        return index == 0;
    }
}
