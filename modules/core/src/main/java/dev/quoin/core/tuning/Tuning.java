package dev.quoin.core.tuning;

import dev.quoin.api.host.Knobs;

/**
 * The tricks for speed of this module. Zero or false switches one off; benchmarks/tricks measures what that costs.
 *
 * @param knownBlocks blocks of counted keys in memory, enough for ten million keys. The put of a new key searches less;
 *     they take a mebibyte
 * @param loopKeys keys of a range that its event loop reads itself. A short read changes no thread; other connections
 *     of the loop wait for it
 * @param shareViews reads that a loop serves in one go share a view. A get opens none; the view stays open until the
 *     loop is idle
 * @param sweepBytes a range bypasses the backend's cache from this size on. The cache keeps other data; the next long
 *     range reads the files again
 * @param compactionRest while others write, the compactor rests so many times as long as it worked. Writes wait less; a
 *     compaction takes longer
 * @param partBytes the heap size of uncommitted writes at which the store commits, even in the middle of a batch or a
 *     request. This is a memory bound and cannot be switched off: at zero, each change is committed separately
 */
public record Tuning(
        int knownBlocks, int loopKeys, boolean shareViews, int sweepBytes, int compactionRest, int partBytes) {
    /** The values for tools, which have no host. */
    public static final Tuning USUAL = of((name, usual) -> usual);

    /** Reads the knobs. */
    public static Tuning of(Knobs knobs) {
        return new Tuning(
                knobs.number("core.known-blocks", 8192),
                knobs.number("core.loop-keys", 256),
                knobs.isOn("core.share-views"),
                knobs.number("core.sweep-bytes", 16 << 20),
                knobs.number("core.compaction-rest", 6),
                knobs.number("core.part-bytes", 4 << 20));
    }
}
