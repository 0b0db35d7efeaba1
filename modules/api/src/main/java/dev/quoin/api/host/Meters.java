package dev.quoin.api.host;

import java.util.function.DoubleSupplier;

/**
 * Creates metrics. A component creates each meter once, with its labels, and keeps it. Updating a meter is thread-safe
 * and does not allocate. A metric that etcd also exports uses etcd's name. A second meter with the same name and labels
 * replaces the first, except that such histograms share their observations.
 */
public interface Meters {
    /** A factory for no-op meters. */
    Meters NONE = new NoMeters();

    /**
     * Creates a counter.
     *
     * @param name ends in {@code _total}
     */
    Counter counter(String name, String help, Label... labels);

    /**
     * Registers a counter whose value the caller maintains.
     *
     * @param name ends in {@code _total}
     * @param value read on each scrape, on any thread; must not block
     */
    void counter(String name, String help, DoubleSupplier value, Label... labels);

    /** Creates a gauge. */
    Gauge gauge(String name, String help, Label... labels);

    /**
     * Registers a gauge whose value the caller maintains.
     *
     * @param value read on each scrape, on any thread; must not block
     */
    void gauge(String name, String help, DoubleSupplier value, Label... labels);

    /**
     * Creates a histogram.
     *
     * @param bounds the upper bounds of its buckets, ascending; a final unbounded bucket is added
     */
    Histogram histogram(String name, String help, double[] bounds, Label... labels);

    /**
     * Returns {@code count} histogram bucket bounds. They start at {@code first}, and each is {@code factor} times the
     * previous one.
     */
    static double[] exponential(double first, double factor, int count) {
        double[] bounds = new double[count];
        double bound = first;
        for (int i = 0; i < count; i++) {
            bounds[i] = bound;
            bound *= factor;
        }
        return bounds;
    }

    /** A value that only increases. Thread-safe. */
    interface Counter {
        /** Adds a non-negative amount. */
        void add(double amount);

        /** Adds one. */
        default void increment() {
            add(1);
        }
    }

    /** A value that can increase and decrease. Thread-safe. */
    interface Gauge {
        /** Sets the value. */
        void set(double value);
    }

    /** A distribution of observed values. Thread-safe. */
    interface Histogram {
        /** Adds an observation. */
        void observe(double value);

        /** Adds a duration that is given in nanoseconds. It is recorded in seconds. */
        default void observeNanos(long nanos) {
            observe(nanos / 1e9);
        }
    }
}
