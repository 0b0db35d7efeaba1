package dev.quoin.server.metrics;

import dev.quoin.api.host.Label;
import dev.quoin.api.host.Meters;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/** Implements meters with the Prometheus client library. Thread-safe. */
public final class PrometheusMeters implements Meters {
    /** The most expensive histogram: it has many buckets for each method. */
    private static final String EXTENSIVE = "grpc_server_handling_seconds";

    static {
        loadLibrary();
    }

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final Collectors collectors = new Collectors(registry);
    private final Exposition exposition = new Exposition(registry);
    private final Map<String, Function<List<Label>, Histogram>> taps = new ConcurrentHashMap<>();
    private final boolean extensive;

    /**
     * Creates the meters.
     *
     * @param extensive whether to keep the histogram that etcd keeps only with {@code --metrics=extensive}
     */
    public PrometheusMeters(boolean extensive) {
        this.extensive = extensive;
    }

    /**
     * Initializes the Prometheus library with the platform class loader as the context class loader. The library
     * searches the context class loader for a settings file, which does not exist. With the node's class loader, that
     * search would open every jar.
     */
    private static void loadLibrary() {
        Thread thread = Thread.currentThread();
        ClassLoader own = thread.getContextClassLoader();
        thread.setContextClassLoader(ClassLoader.getPlatformClassLoader());
        try {
            CounterWithCallback.builder();
        } finally {
            thread.setContextClassLoader(own);
        }
    }

    /** Runs a task before the first scrape. Use it to register metrics that would slow down startup. */
    public void beforeFirstScrape(Runnable task) {
        exposition.beforeFirstScrape(task);
    }

    /** Returns the value of a series that was registered with a supplier, or 0 if there is none. */
    public double read(String name, String... labelValues) {
        return collectors.read(name, labelValues);
    }

    /** Returns the renderer for all metrics. */
    public Exposition exposition() {
        return exposition;
    }

    /**
     * Registers a counter whose set of series changes over time.
     *
     * @param label the label that distinguishes the series
     * @param valuesByLabel called on every scrape
     */
    public void changing(String name, String help, String label, Supplier<Map<String, Double>> valuesByLabel) {
        CounterWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames(label)
                .callback(shown -> valuesByLabel.get().forEach((value, figure) -> shown.call(figure, value)))
                .register(registry);
    }

    /** Registers a gauge whose set of series changes over time; see {@link #changing}. */
    public void changingGauge(String name, String help, String label, Supplier<Map<String, Double>> valuesByLabel) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames(label)
                .callback(shown -> valuesByLabel.get().forEach((value, figure) -> shown.call(figure, value)))
                .register(registry);
    }

    @Override
    public Counter counter(String name, String help, Label... labels) {
        return collectors.counter(name, help, labels)::inc;
    }

    @Override
    public void counter(String name, String help, DoubleSupplier value, Label... labels) {
        collectors.counter(name, help, value, labels);
    }

    @Override
    public Gauge gauge(String name, String help, Label... labels) {
        return collectors.gauge(name, help, labels)::set;
    }

    @Override
    public void gauge(String name, String help, DoubleSupplier value, Label... labels) {
        collectors.gauge(name, help, value, labels);
    }

    @Override
    public Histogram histogram(String name, String help, double[] bounds, Label... labels) {
        if (!extensive && name.equals(EXTENSIVE)) {
            return value -> {};
        }
        Histogram exported = collectors.histogram(name, help, bounds, labels)::observe;
        Function<List<Label>, Histogram> tap = taps.get(name);
        if (tap == null) {
            return exported;
        }
        Histogram copy = tap.apply(List.of(labels));
        return value -> {
            exported.observe(value);
            copy.observe(value);
        };
    }

    /**
     * Copies the observations of the histograms with a name that are created from now on.
     *
     * @param tap returns the receiver for the labels of one histogram
     */
    void tap(String name, Function<List<Label>, Histogram> tap) {
        taps.put(name, tap);
    }
}
