package dev.quoin.benchmarks.load;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.HdrHistogram.Histogram;

/**
 * The result of a phase.
 *
 * @param latencies the latencies of successful requests in nanoseconds, from submission (or from the scheduled time,
 *     with a rate limit) to the end of the response
 * @param beside the number of successful background requests, whose latency is not measured
 * @param errors the number of failed requests, by reason
 * @param unsupported the methods that the server does not implement
 * @param nanos the time from the first request to the last response
 */
public record PhaseResult(
        Histogram latencies, long beside, Map<String, Long> errors, Set<String> unsupported, long nanos) {
    static PhaseResult of(Collection<Tally> tallies, long startNanos) {
        Histogram latencies = new Histogram(tallies.iterator().next().latencies);
        latencies.reset();
        Map<String, Long> errors = new TreeMap<>();
        Set<String> unsupported = new TreeSet<>();
        long end = startNanos;
        long beside = 0;
        for (Tally tally : tallies) {
            latencies.add(tally.latencies);
            beside += tally.beside;
            tally.errors.forEach((kind, count) -> errors.merge(kind, count, Long::sum));
            unsupported.addAll(tally.unsupported);
            end = Math.max(end, tally.lastResponseNanos);
        }
        return new PhaseResult(latencies, beside, errors, unsupported, end - startNanos);
    }

    /** Returns the result of a phase without requests. */
    public static PhaseResult none() {
        return of(List.of(new Tally()), Long.MAX_VALUE);
    }

    /** Returns the result of this phase and a later one together. */
    public PhaseResult plus(PhaseResult later) {
        Histogram allLatencies = latencies.copy();
        allLatencies.add(later.latencies);
        Map<String, Long> allErrors = new TreeMap<>(errors);
        later.errors.forEach((kind, count) -> allErrors.merge(kind, count, Long::sum));
        Set<String> allUnsupported = new TreeSet<>(unsupported);
        allUnsupported.addAll(later.unsupported);
        return new PhaseResult(allLatencies, beside + later.beside, allErrors, allUnsupported, nanos + later.nanos);
    }

    /** Requests that succeeded. */
    public long requests() {
        return latencies.getTotalCount();
    }

    /** Requests that failed. */
    public long errorCount() {
        return errors.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the throughput of successful measured requests. */
    public double requestsPerSecond() {
        return perSecond(requests());
    }

    /** Returns the throughput of successful background requests. */
    public double besidePerSecond() {
        return perSecond(beside);
    }

    private double perSecond(long count) {
        return nanos == 0 ? 0 : count * 1e9 / nanos;
    }

    /** Returns the latency at a percentile, in microseconds. */
    public double micros(double percentile) {
        return latencies.getValueAtPercentile(percentile) / 1e3;
    }
}
