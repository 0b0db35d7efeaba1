package dev.quoin.benchmarks.cluster;

import java.time.Duration;

/**
 * The schedule of a simulated cluster's load.
 *
 * @param duration the time after the warm-up in which compactions and lists start
 * @param compactEvery the compaction interval, or zero for no compactions
 * @param listEvery the interval between full lists, or zero for no lists
 * @param limitsCompactions whether a compaction that exceeds Kubernetes' interval counts as a failure
 */
public record Timing(
        Duration warmUp,
        Duration duration,
        Duration compactEvery,
        Duration listEvery,
        int pageSize,
        boolean limitsCompactions) {}
