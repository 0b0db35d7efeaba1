package dev.quoin.benchmarks.report;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The results of one phase for one server in one round. Component names include the unit.
 *
 * @param phase {@link #COLD}, {@link #WARM}, {@link #BEFORE} or {@link #DURING}
 * @param errorKinds the number of failed requests, by reason
 * @param unsupported the methods that the server does not implement; if there are any, the phase has no results
 * @param besidePerSecond the throughput of unmeasured background requests; null if there were none
 * @param serverCpuMicros the server's CPU time per request, including failed and background requests; null if the
 *     server's process is unknown
 * @param clientCpuMicros the load generator's CPU time per request
 * @param residentBytes the server's resident size before the phase; null if its process is unknown
 * @param peakBytes the peak resident size during the phase; null if the server's process is unknown
 * @param cpuByThread the server's CPU time per request in microseconds, by thread group
 * @param curve the latency distribution for plots
 */
public record PhaseRow(
        int round,
        String server,
        String workload,
        String phase,
        long requests,
        long errors,
        Map<String, Long> errorKinds,
        List<String> unsupported,
        double seconds,
        double requestsPerSecond,
        @Nullable Double besidePerSecond,
        double p50Micros,
        double p99Micros,
        double p999Micros,
        double maxMicros,
        @Nullable Double serverCpuMicros,
        double clientCpuMicros,
        @Nullable Long residentBytes,
        @Nullable Long peakBytes,
        Map<String, Double> cpuByThread,
        List<CurvePoint> curve) {
    /** A workload's first requests, before its warm-up. */
    public static final String COLD = "cold";

    /** After a warm-up. */
    public static final String WARM = "warm";

    /** The phase immediately before a compaction or snapshot. */
    public static final String BEFORE = "before";

    /** The phase from the request for a compaction or snapshot until its completion. */
    public static final String DURING = "during";

    /** Returns the workload name followed by the phase name. */
    public String title() {
        return workload + ", " + phase;
    }
}
