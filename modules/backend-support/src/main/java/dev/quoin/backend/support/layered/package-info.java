/**
 * Builds a storage backend from an engine whose commits are durable and therefore slow. Commits go to a memtable, which
 * the next sync applies to the engine in one durable transaction. This satisfies the storage contract, because the
 * consensus log is replayed from the durable index; crash safety comes from the engine's transactions. An engine only
 * has to implement {@link dev.quoin.backend.support.layered.BaseStore}.
 *
 * <p>A durable transaction per commit would limit a node to the speed of its disk for no gain, because the consensus
 * log is already synced. Engine flags that skip syncs, such as LMDB's {@code MDB_NOSYNC}, are unsafe: pages reach the
 * disk in any order, so a state could be published before the pages that it refers to.
 */
@NullMarked
package dev.quoin.backend.support.layered;

import org.jspecify.annotations.NullMarked;
