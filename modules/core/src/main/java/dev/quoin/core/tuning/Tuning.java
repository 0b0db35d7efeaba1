package dev.quoin.core.tuning;

import dev.quoin.api.host.Knobs;

/**
 * The settings of this module's optimizations. A value of zero or false disables the optimization. The benchmarks in
 * {@code benchmarks/bench optimizations} measure the effect of each setting.
 *
 * @param knownBlocks the number of {@code BlockCounts} blocks to cache. The cache saves a lookup when a put creates a
 *     key. The default covers 10 million keys in 1 MiB
 * @param loopKeys the maximum number of keys that the event loop reads itself for one range. Short reads then avoid a
 *     thread switch, but they delay the loop's other connections
 * @param sweepBytes the size above which a range bypasses the backend's cache. The range then does not evict other
 *     data, but the next long range has to read the files again
 * @param compactionRest the compactor's pause under write load, as a multiple of its working time. With a longer pause,
 *     writes wait less but compaction takes longer
 * @param partBytes the limit on the heap size of uncommitted writes. At this limit the store commits, even in the
 *     middle of a batch or a request. This is a memory bound and cannot be switched off: at zero, each change is
 *     committed separately
 * @param pacedRejections the number of calls over a prefix quota whose errors may wait for up to 200 ms. A client that
 *     floods the prefix then uses little CPU, but each waiting call keeps its stream open
 * @param filesAboveBytes the store size from which a snapshot is offered as files. They arrive much faster than rows,
 *     but the sender applies no entries while it syncs and pins them
 * @param scanAboveBytes the store size above which the corruption check scans the store instead of hashing it at each
 *     compaction. {@code hashkv} at the compacted revision then covers the state after the compaction
 * @param sortBytes the memory for sorting versions by revision, for hashes and snapshot files. A larger store is
 *     scanned and sorted, which takes scratch space. The versions of a smaller one are looked up
 * @param ownLeafBytes the size from which a version gets its own leaf in the snapshot file of such a larger store. It
 *     then needs no scratch space, but is padded to whole pages
 * @param checkAfterStartBytes the store size above which the initial corruption check runs after the member has
 *     started. The start does not wait for a scan, but a diverged member serves clients until the check ends
 * @param indexAboveBytes the store size above which a store with large values gets a version index. Lists of keys then
 *     read no values, but each write has one more row
 * @param burstSyncFactor multiplies the entries between store syncs at more than 1,000 entries/s. Small writes then
 *     need fewer merges of files, but a restart after a crash replays more of them
 * @param recordCacheBytes the upper limit for the writer's record cache, if it is below the memory budget's part. An
 *     update of a cached key needs no lookup in the backend, but the cache takes memory while such updates last
 * @param recordCacheTrimMillis the period at which the cold parts of that cache are freed. An idle member then returns
 *     the memory, but after a pause, each key needs one lookup again
 * @param verifyRecordCache whether each hit of that cache is compared with the backend, and a difference stops the
 *     member. This removes the cache's gain, so only tests set it
 * @param costTable whether calls are counted in the cost table. This is a feature and not an optimization; the switch
 *     exists to measure its CPU time
 * @param generationBytes the smallest size of a generation of the history. A compaction discards whole generations
 *     instead of deleting their rows, but a read of an old revision visits each later one
 * @param stepRows the rows per step of a compaction or of building the version index. A step blocks writes for well
 *     under 1 ms, unless a compaction must keep pace with heavy writes. Like the other batch sizes below, this is a
 *     knob so that small tests cross it, and is at least 1
 * @param sliceKeys the upper limit for the keys that one step of a range reads, if it is below the default
 * @param leaseBatch the leases per step of a take-over or of the search for expired leases. It also caps the
 *     revocations per tick and the leases per checkpoint request
 * @param watchTurn the streams per turn of the watch hub. It also caps the watches and applied batches per turn
 * @param watchRevisions the upper limit for the revisions that watches keep in memory or read in one catch-up turn
 * @param chunkBytes the upper limit for every other size in bytes at which the core splits its work; see
 *     {@link #chunkBytes(int)}
 * @param chunkRows the upper limit for every other number of rows or keys at which the core splits its work
 */
public record Tuning(
        int knownBlocks,
        int loopKeys,
        int sweepBytes,
        int compactionRest,
        int partBytes,
        int pacedRejections,
        int filesAboveBytes,
        int scanAboveBytes,
        int sortBytes,
        int ownLeafBytes,
        int checkAfterStartBytes,
        int indexAboveBytes,
        int burstSyncFactor,
        int recordCacheBytes,
        int recordCacheTrimMillis,
        boolean verifyRecordCache,
        boolean costTable,
        int generationBytes,
        int stepRows,
        int sliceKeys,
        int leaseBatch,
        int watchTurn,
        int watchRevisions,
        int chunkBytes,
        int chunkRows) {
    /** The default values, for tools that have no host to read them from. */
    public static final Tuning DEFAULT = of((name, defaultValue) -> defaultValue);

    /** Reads the knobs. */
    public static Tuning of(Knobs knobs) {
        return new Tuning(
                knobs.number("core.known-blocks", 8192),
                knobs.number("core.loop-keys", 256),
                knobs.number("core.sweep-bytes", 16 << 20),
                knobs.number("core.compaction-rest", 6),
                knobs.number("core.part-bytes", 4 << 20),
                knobs.number("core.paced-rejections", 4096),
                knobs.number("core.files-above-bytes", 64 << 20),
                knobs.number("core.scan-above-bytes", 32 << 20),
                knobs.number("core.sort-bytes", 32 << 20),
                knobs.number("core.own-leaf-bytes", 6 << 10),
                knobs.number("core.check-after-start-bytes", 256 << 20),
                knobs.number("core.index-above-bytes", 32 << 20),
                knobs.number("core.burst-sync-factor", 5),
                knobs.number("core.record-cache-bytes", 512 << 20),
                knobs.number("core.record-cache-trim-millis", 10_000),
                knobs.number("core.verify-record-cache", 0) != 0,
                knobs.isOn("core.cost-table"),
                knobs.number("core.generation-bytes", 32 << 20),
                Math.max(1, knobs.number("core.step-rows", 100)),
                Math.max(1, knobs.number("core.slice-keys", 4096)),
                Math.max(1, knobs.number("core.lease-batch", 5000)),
                Math.max(1, knobs.number("core.watch-turn", 1024)),
                Math.max(1, knobs.number("core.watch-revisions", 8192)),
                Math.max(1, knobs.number("core.chunk-bytes", 1 << 20)),
                Math.max(1, knobs.number("core.chunk-rows", 4096)));
    }

    /**
     * Returns the size to use for a chunk whose usual size is at most 1 MiB. A fixed chunk size must pass through this
     * method or {@link #chunkRows(int)}, because the simulator's data is too small to cross it otherwise.
     */
    public int chunkBytes(int usual) {
        return Math.min(usual, chunkBytes);
    }

    /** Returns the number of rows to use for a chunk that usually has at most 4,096. */
    public int chunkRows(int usual) {
        return Math.min(usual, chunkRows);
    }
}
