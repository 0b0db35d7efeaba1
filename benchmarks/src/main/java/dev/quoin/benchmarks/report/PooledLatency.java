package dev.quoin.benchmarks.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Estimates a percentile of the requests of all rounds together. A median of the rounds' percentiles would hide stalls
 * that occur in fewer than half of the rounds.
 */
final class PooledLatency {
    private static final int BISECTIONS = 40;

    private PooledLatency() {}

    /** Returns the latency in microseconds, or empty if no request succeeded. */
    static Optional<Double> micros(List<PhaseRow> rounds, double percentile) {
        double requests = rounds.stream().mapToDouble(PhaseRow::requests).sum();
        if (requests == 0) {
            return Optional.empty();
        }
        List<List<CurvePoint>> curves =
                rounds.stream().map(PooledLatency::curve).toList();
        double low = 0;
        double high = rounds.stream().mapToDouble(PhaseRow::maxMicros).max().orElseThrow();
        for (int step = 0; step < BISECTIONS; step++) {
            double middle = (low + high) / 2;
            double weighted = 0;
            for (int i = 0; i < rounds.size(); i++) {
                weighted += percentileAt(curves.get(i), middle)
                        * (double) rounds.get(i).requests();
            }
            if (weighted < percentile * requests) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return Optional.of(high);
    }

    /** Returns all recorded percentiles of a round, in ascending order. */
    private static List<CurvePoint> curve(PhaseRow round) {
        List<CurvePoint> points = new ArrayList<>(round.curve());
        points.add(new CurvePoint(50, round.p50Micros()));
        points.add(new CurvePoint(99, round.p99Micros()));
        points.add(new CurvePoint(99.9, round.p999Micros()));
        points.add(new CurvePoint(100, round.maxMicros()));
        points.sort(Comparator.comparingDouble(CurvePoint::percentile));
        return points;
    }

    /** Interpolates the percentage of requests that took at most the given time. */
    private static double percentileAt(List<CurvePoint> curve, double micros) {
        CurvePoint below = new CurvePoint(0, 0);
        for (CurvePoint point : curve) {
            if (point.micros() > micros) {
                double fraction = (micros - below.micros()) / (point.micros() - below.micros());
                return below.percentile() + fraction * (point.percentile() - below.percentile());
            }
            below = point;
        }
        return 100;
    }
}
