package dev.quoin.transport.v2.tree;

import org.jspecify.annotations.Nullable;

/**
 * A client's request to modify a node.
 *
 * @param dir whether the node is a directory
 * @param ttl the time to live in seconds, or null for no expiry
 * @param refresh whether only the TTL changes
 * @param prevValue the required current value; empty for any
 * @param prevIndex the required modification index; 0 for any
 * @param prevExist whether the node must exist; null for either
 */
public record WriteRequest(
        String path,
        String value,
        boolean dir,
        boolean recursive,
        @Nullable Long ttl,
        boolean refresh,
        String prevValue,
        long prevIndex,
        @Nullable Boolean prevExist) {
    /** Returns true if the request is conditional on the previous value or index. */
    public boolean compares() {
        return prevIndex > 0 || !prevValue.isEmpty();
    }

    WriteRequest at(String other) {
        return new WriteRequest(other, value, dir, recursive, ttl, refresh, prevValue, prevIndex, prevExist);
    }
}
