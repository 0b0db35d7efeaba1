package dev.quoin.backend.rocksdb;

import dev.quoin.api.host.Knobs;

/**
 * The tricks for speed of this module. Zero or false switches one off; benchmarks/tricks measures what that costs.
 *
 * @param directScan scans use {@link DirectScan}. A list costs less; it leans on the inside of one version of RocksDB
 */
record Tuning(boolean directScan) {
    /** Reads the knobs. */
    static Tuning of(Knobs knobs) {
        return new Tuning(knobs.isOn("rocksdb.direct-scan"));
    }
}
