package dev.quoin.testkit.host;

import dev.quoin.api.host.Label;
import dev.quoin.api.host.Meters;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.DoubleSupplier;

/**
 * Records metrics so that a test can read them. A metric is named as in Prometheus: {@code name} or
 * {@code name{label="value"}}.
 */
public final class RecordingMeters implements Meters {
    private final Map<String, Histogram> histograms = new ConcurrentHashMap<>();
    private final ConcurrentMap<String, DoubleSupplier> metrics = new ConcurrentHashMap<>();

    /** Creates an instance with no metrics. */
    public RecordingMeters() {}

    /** Returns the current value of a metric. For a histogram, use {@code name_count} and {@code name_sum}. */
    public double value(String figure) {
        DoubleSupplier found = metrics.get(figure);
        if (found == null) {
            throw new AssertionError("no metric " + figure + "; available: " + metrics.keySet());
        }
        return found.getAsDouble();
    }

    /** Returns true if the metric exists. */
    public boolean has(String figure) {
        return metrics.containsKey(figure);
    }

    /** Returns the values of all metrics by name. */
    public Map<String, Double> values() {
        Map<String, Double> values = new TreeMap<>();
        metrics.forEach((name, value) -> values.put(name, value.getAsDouble()));
        return values;
    }

    @Override
    public Counter counter(String name, String help, Label... labels) {
        DoubleAdder sum = new DoubleAdder();
        metrics.put(figure(name, labels), sum::sum);
        return amount -> {
            if (amount < 0) {
                throw new IllegalArgumentException(name + " cannot decrease by " + amount);
            }
            sum.add(amount);
        };
    }

    @Override
    public void counter(String name, String help, DoubleSupplier value, Label... labels) {
        metrics.put(figure(name, labels), value);
    }

    @Override
    public Gauge gauge(String name, String help, Label... labels) {
        double[] last = new double[1];
        metrics.put(figure(name, labels), () -> last[0]);
        return value -> last[0] = value;
    }

    @Override
    public void gauge(String name, String help, DoubleSupplier value, Label... labels) {
        metrics.put(figure(name, labels), value);
    }

    @Override
    public Histogram histogram(String name, String help, double[] bounds, Label... labels) {
        return histograms.computeIfAbsent(figure(name, labels), key -> newHistogram(name, labels));
    }

    private Histogram newHistogram(String name, Label... labels) {
        LongAdder count = new LongAdder();
        DoubleAdder sum = new DoubleAdder();
        metrics.put(figure(name + "_count", labels), count::sum);
        metrics.put(figure(name + "_sum", labels), sum::sum);
        return value -> {
            count.increment();
            sum.add(value);
        };
    }

    private static String figure(String name, Label... labels) {
        if (labels.length == 0) {
            return name;
        }
        String joined = String.join(
                ",",
                Arrays.stream(labels)
                        .map(label -> label.name() + "=\"" + label.value() + "\"")
                        .toList());
        return name + "{" + joined + "}";
    }
}
