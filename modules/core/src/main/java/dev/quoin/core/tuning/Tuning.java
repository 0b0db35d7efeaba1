package dev.quoin.core.tuning;

import dev.quoin.api.host.Knobs;

/**
 * The settings of this module's optimizations. Zero or false disables one; benchmarks/tricks measures the effect.
 *
 * @param knownBlocks the number of cached key count blocks. The default covers 10 million keys in 1 MiB, and saves a
 *     lookup when a put creates a key
 * @param loopKeys the number of keys of a range that the event loop reads itself. Short reads avoid a thread switch,
 *     but delay the loop's other connections
 * @param shareViews whether reads in one pass of an event loop share a view. A get then opens no view, but the shared
 *     one stays open until the loop is idle
 * @param sweepBytes the size above which a range bypasses the backend's cache. The cache keeps other data, but the next
 *     long range reads the files again
 * @param compactionRest the compactor's pause under write load, as a multiple of its working time. Writes wait less,
 *     but compaction takes longer
 * @param partBytes the heap size of uncommitted writes at which the store commits, even in the middle of a batch or a
 *     request. This is a memory bound and cannot be switched off: at zero, each change is committed separately
 */
public record Tuning(
        int knownBlocks, int loopKeys, boolean shareViews, int sweepBytes, int compactionRest, int partBytes) {
    /** The default values, for tools that have no host to read them from. */
    public static final Tuning DEFAULT = of((name, defaultValue) -> defaultValue);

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
