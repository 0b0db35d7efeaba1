package dev.quoin.backend.rocksdb;

import dev.quoin.api.host.Knobs;

/**
 * The optimizations of this module. Zero or false disables one, and benchmarks/tricks measures the effect.
 *
 * @param directScan true if scans use {@link DirectScan}, which makes lists cheaper but relies on the internals of one
 *     RocksDB version
 */
record Tuning(boolean directScan) {
    static Tuning of(Knobs knobs) {
        return new Tuning(knobs.isOn("rocksdb.direct-scan"));
    }
}
