/**
 * Builds a storage backend from an engine whose commits are durable and therefore slow. The backend's commits go to a
 * memtable. Each sync applies the memtable to the engine in one durable transaction. This satisfies the storage
 * contract: the engine's transactions make the store crash-safe, and after a crash the consensus log is replayed from
 * the durable index. An engine only has to implement {@link dev.quoin.backend.support.layered.BaseStore}.
 *
 * <p>The memtable avoids two worse alternatives. The first is one durable transaction per commit. That would limit a
 * member to the speed of its disk, and would add no safety, because the consensus log is already synced. The second is
 * an engine flag that skips syncs, such as LMDB's {@code MDB_NOSYNC}. Such flags are unsafe, because pages then reach
 * the disk in any order. A new state could reach the disk before the pages that it refers to.
 */
@NullMarked
package dev.quoin.backend.support.layered;

import org.jspecify.annotations.NullMarked;
