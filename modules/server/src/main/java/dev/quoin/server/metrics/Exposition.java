package dev.quoin.server.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.OpenMetricsTextFormatWriter;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** Renders metrics in the Prometheus text format, or as OpenMetrics if the client accepts it. Thread-safe. */
public final class Exposition {
    private static final String OPEN_METRICS = "application/openmetrics-text";

    private final PrometheusRegistry registry;
    private final Queue<Runnable> first = new ConcurrentLinkedQueue<>();
    private final ExpositionFormatWriter text = PrometheusTextFormatWriter.create();
    private final ExpositionFormatWriter openMetrics = OpenMetricsTextFormatWriter.create();

    Exposition(PrometheusRegistry registry) {
        this.registry = registry;
        beforeFirstScrape(() -> JvmMetricsBinder.show(registry));
    }

    void beforeFirstScrape(Runnable task) {
        first.add(task);
    }

    private synchronized void prepare() {
        for (Runnable task = first.poll(); task != null; task = first.poll()) {
            task.run();
        }
    }

    /**
     * Renders the current value of all metrics.
     *
     * @param accept the request's {@code Accept} header, or null
     */
    public Rendered render(@Nullable String accept) {
        prepare();
        ExpositionFormatWriter writer = accept != null && accept.contains(OPEN_METRICS) ? openMetrics : text;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            writer.write(out, registry.scrape());
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        byte[] page =
                writer == text ? GoNumbers.in(EtcdTypes.in(out.toString(UTF_8))).getBytes(UTF_8) : out.toByteArray();
        return new Rendered(writer.getContentType(), page);
    }

    /**
     * Rendered metrics.
     *
     * @param contentType the format
     * @param bytes the content, which must not be modified
     */
    public record Rendered(String contentType, byte[] bytes) {}
}
