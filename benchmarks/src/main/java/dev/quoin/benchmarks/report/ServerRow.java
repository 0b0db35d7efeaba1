package dev.quoin.benchmarks.report;

import org.jspecify.annotations.Nullable;

/**
 * The measurements of one server in one round. Measurements of a single phase are in {@link PhaseRow} instead.
 *
 * @param startMillis the time between starting the new server and receiving its first response to a linearizable read
 * @param restartMillis the startup time after the load, with all data; null if the server was not restarted
 * @param idleCpuPercent the idle CPU usage after the load, in percent of one core; null if it was not measured
 * @param residentBytes memory after the load, with shared pages counted in full (RSS)
 * @param proportionalBytes memory after the load, with shared pages divided among processes (PSS)
 * @param peakBytes the peak resident size in any measured phase or while idle
 * @param diskBytes the disk space allocated to the data directory after the load
 * @param restoredBytes that disk space on a restored snapshot before the load; null without a snapshot
 * @param aotCache whether the JVM used an AOT cache; null for a server without a JVM
 * @param storeBytes the part of the data directory that excludes the logs, after the load and any restart; null in
 *     reports of earlier releases
 * @param restoredStoreBytes that part on a restored snapshot before the load; null without a snapshot
 */
public record ServerRow(
        int round,
        String server,
        double startMillis,
        @Nullable Double restartMillis,
        @Nullable Double idleCpuPercent,
        long residentBytes,
        long proportionalBytes,
        long peakBytes,
        long diskBytes,
        @Nullable Long restoredBytes,
        @Nullable Boolean aotCache,
        @Nullable Long storeBytes,
        @Nullable Long restoredStoreBytes) {
    /** Returns a copy with the restart time, and with the size of the store that the restart has synced. */
    public ServerRow restarted(double millis, long syncedStoreBytes) {
        return new ServerRow(
                round,
                server,
                startMillis,
                millis,
                idleCpuPercent,
                residentBytes,
                proportionalBytes,
                peakBytes,
                diskBytes,
                restoredBytes,
                aotCache,
                syncedStoreBytes,
                restoredStoreBytes);
    }
}
