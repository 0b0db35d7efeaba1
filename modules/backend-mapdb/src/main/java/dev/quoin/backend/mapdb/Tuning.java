package dev.quoin.backend.mapdb;

import dev.quoin.api.host.Knobs;

/**
 * The tricks for speed of this module. Zero or false switches one off; benchmarks/tricks measures what that costs.
 *
 * @param cachedNodes nodes that the writer keeps decoded, enough for the path to a leaf. A node is written once for all
 *     of its keys in a memtable; each holds up to 32 keys and 32 KiB of values in the heap
 */
record Tuning(int cachedNodes) {
    /** Reads the knobs. */
    static Tuning of(Knobs knobs) {
        return new Tuning(knobs.number("mapdb.cached-nodes", 12));
    }
}
