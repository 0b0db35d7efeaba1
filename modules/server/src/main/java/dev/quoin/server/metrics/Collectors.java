package dev.quoin.server.metrics;

import dev.quoin.api.host.Label;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The Prometheus collectors, one per metric name, with one series per label set. Thread-safe. */
final class Collectors {
    private final PrometheusRegistry registry;
    private final Map<String, Collector> collectors = new HashMap<>();
    private final Map<String, Series> callbacks = new HashMap<>();

    Collectors(PrometheusRegistry registry) {
        this.registry = registry;
    }

    CounterDataPoint counter(String name, String help, Label... labels) {
        Counter counter = collector(
                name,
                Counter.class,
                () -> Counter.builder()
                        .name(name)
                        .help(help)
                        .labelNames(names(labels))
                        .withoutExemplars()
                        .register(registry));
        return counter.labelValues(values(labels));
    }

    GaugeDataPoint gauge(String name, String help, Label... labels) {
        Gauge gauge = collector(
                name,
                Gauge.class,
                () -> Gauge.builder()
                        .name(name)
                        .help(help)
                        .labelNames(names(labels))
                        .withoutExemplars()
                        .register(registry));
        return gauge.labelValues(values(labels));
    }

    DistributionDataPoint histogram(String name, String help, double[] bounds, Label... labels) {
        Histogram histogram = collector(
                name,
                Histogram.class,
                () -> Histogram.builder()
                        .name(name)
                        .help(help)
                        .labelNames(names(labels))
                        .classicOnly()
                        .classicUpperBounds(bounds)
                        .withoutExemplars()
                        .register(registry));
        return histogram.labelValues(values(labels));
    }

    void counter(String name, String help, DoubleSupplier value, Label... labels) {
        Series series = series(name, value, labels);
        collector(
                name,
                CounterWithCallback.class,
                () -> CounterWithCallback.builder()
                        .name(name)
                        .help(help)
                        .labelNames(names(labels))
                        .callback(shown -> series.each(shown::call))
                        .register(registry));
    }

    void gauge(String name, String help, DoubleSupplier value, Label... labels) {
        Series series = series(name, value, labels);
        collector(
                name,
                GaugeWithCallback.class,
                () -> GaugeWithCallback.builder()
                        .name(name)
                        .help(help)
                        .labelNames(names(labels))
                        .callback(shown -> series.each(shown::call))
                        .register(registry));
    }

    double read(String name, String... labelValues) {
        DoubleSupplier value = supplier(name, List.of(labelValues));
        return value == null ? 0 : value.getAsDouble();
    }

    private synchronized @Nullable DoubleSupplier supplier(String name, List<String> labelValues) {
        Series series = callbacks.get(name);
        return series == null ? null : series.get(labelValues);
    }

    private synchronized Series series(String name, DoubleSupplier value, Label... labels) {
        Series series = callbacks.computeIfAbsent(name, any -> new Series());
        series.put(values(labels), value);
        return series;
    }

    private synchronized <T extends Collector> T collector(String name, Class<T> type, Supplier<T> made) {
        return type.cast(collectors.computeIfAbsent(name, any -> made.get()));
    }

    private static String[] names(Label... labels) {
        return Arrays.stream(labels).map(Label::name).toArray(String[]::new);
    }

    private static String[] values(Label... labels) {
        return Arrays.stream(labels).map(Label::value).toArray(String[]::new);
    }

    /** The value suppliers for one metric name, keyed by label values. */
    private static final class Series {
        private final Map<List<String>, DoubleSupplier> suppliers = new LinkedHashMap<>();

        synchronized @Nullable DoubleSupplier get(List<String> labels) {
            return suppliers.get(labels);
        }

        synchronized void put(String[] labels, DoubleSupplier value) {
            suppliers.put(List.of(labels), value);
        }

        /**
         * Passes the current value of each series to the callback. The suppliers are called without holding this
         * object's lock, because they may take locks of their own.
         */
        void each(Shown shown) {
            Map<List<String>, DoubleSupplier> now;
            synchronized (this) {
                now = new LinkedHashMap<>(suppliers);
            }
            now.forEach((labels, value) -> {
                try {
                    shown.call(value.getAsDouble(), labels.toArray(String[]::new));
                } catch (RuntimeException e) {
                    // A plugin's faulty callback must not hide all other metrics.
                    LoggerFactory.getLogger(Collectors.class)
                            .warn("a metric is omitted, because its callback failed", e);
                }
            });
        }
    }

    private interface Shown {
        void call(double value, String... labels);
    }
}
