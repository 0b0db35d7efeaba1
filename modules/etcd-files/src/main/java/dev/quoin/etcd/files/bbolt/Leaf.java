package dev.quoin.etcd.files.bbolt;

/**
 * A reference from a branch to a leaf that has not been read yet.
 *
 * @param page the page ID, or 0 if the bucket has no branches
 * @param from the inclusive lower bound of its keys
 * @param below the exclusive upper bound of its keys, or an empty array if there is none
 */
public record Leaf(long page, byte[] from, byte[] below) {}
