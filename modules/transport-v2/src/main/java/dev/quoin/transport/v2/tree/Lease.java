package dev.quoin.transport.v2.tree;

/**
 * The v3 lease that deletes a node. A write chooses the TTL that ends first, among the node's and its ancestors'.
 *
 * @param expires the end of that TTL in epoch milliseconds
 */
record Lease(long id, long expires) {
    static final Lease NONE = new Lease(0, Long.MAX_VALUE);
}
