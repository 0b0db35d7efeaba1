package dev.quoin.benchmarks.report;

import org.jspecify.annotations.Nullable;

/**
 * The disk activity of a server's first member during one workload, including the filling and the warm-up. A count is
 * null if the server does not publish it.
 *
 * @param round the round, or 1 if the server kept running through all rounds
 * @param missedEngine whether no sync passed the workload's writes, or else the data that it read, to the storage
 *     engine
 */
public record DiskRow(
        int round,
        String server,
        String workload,
        long writtenBytes,
        @Nullable Double puts,
        @Nullable Double logSyncs,
        @Nullable Double storeSyncs,
        boolean missedEngine) {}
