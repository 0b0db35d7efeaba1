package dev.quoin.benchmarks.report;

import java.util.Collection;
import java.util.List;

/**
 * The median and range of a metric over several rounds.
 *
 * @param value the median; for an even number of rounds, the mean of the middle two
 * @param min the minimum
 * @param max the maximum
 */
public record Median(double value, double min, double max) {
    /** Computes the median and range of a non-empty collection. */
    public static Median of(Collection<Double> values) {
        if (values.isEmpty()) {
            throw new IllegalArgumentException("no values");
        }
        List<Double> sorted = values.stream().sorted().toList();
        int middle = sorted.size() / 2;
        double value = sorted.size() % 2 == 1 ? sorted.get(middle) : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
        return new Median(value, sorted.getFirst(), sorted.getLast());
    }

    /** Returns all three values divided by {@code base}. */
    Median over(double base) {
        return new Median(value / base, min / base, max / base);
    }
}
