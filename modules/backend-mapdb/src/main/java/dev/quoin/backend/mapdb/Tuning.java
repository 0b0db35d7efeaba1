package dev.quoin.backend.mapdb;

import dev.quoin.api.host.Knobs;

/**
 * This module's optimizations. Zero or false disables one; benchmarks/tricks measures the effect.
 *
 * @param cachedNodes the number of decoded nodes that the writer caches, enough for the path to a leaf. A node is then
 *     written once per memtable. Each holds up to 32 keys and 32 KiB of values on the heap
 */
record Tuning(int cachedNodes) {
    static Tuning of(Knobs knobs) {
        return new Tuning(knobs.number("mapdb.cached-nodes", 12));
    }
}
