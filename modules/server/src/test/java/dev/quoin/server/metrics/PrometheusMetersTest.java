package dev.quoin.server.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.host.Label;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the scraped output of the meters. */
class PrometheusMetersTest {
    private final PrometheusMeters meters = new PrometheusMeters(false);

    @Test
    void showsEachKindAsPrometheusReadsIt() {
        AtomicLong kept = new AtomicLong(3);
        meters.counter("puts_total", "Puts.").add(2);
        meters.counter("kept_total", "Kept elsewhere.", kept::get);
        meters.gauge("handled", "By method.", new Label("method", "Put")).set(4);
        meters.gauge("handled", "By method.", new Label("method", "Range")).set(5);
        meters.histogram("seconds", "Durations.", new double[] {0.001, 0.002}).observeNanos(1_500_000);
        kept.set(7);
        assertThat(text(null))
                .contains("# TYPE puts_total counter\nputs_total 2\n")
                .contains("kept_total 7\n")
                .contains("handled{method=\"Put\"} 4\nhandled{method=\"Range\"} 5\n")
                .contains("seconds_bucket{le=\"0.001\"} 0\nseconds_bucket{le=\"0.002\"} 1\n")
                .contains("seconds_count 1\nseconds_sum 0.0015\n");
    }

    /** The expected values are those of etcd's Prometheus client. */
    @ParameterizedTest
    @CsvSource({
        "1, 1",
        "0, 0",
        "-3, -3",
        "1.5, 1.5",
        "999999, 999999",
        "1000000, 1e+06",
        "2147483648, 2.147483648e+09",
        "0.0001, 0.0001",
        "0.00001, 1e-05",
        "0.0000125, 1.25e-05",
        "1e100, 1e+100",
        "NaN, NaN",
        "Infinity, +Inf"
    })
    void numbersAreWrittenAsGoWritesThem(double value, String shown) {
        meters.gauge("level", "Of something.", new Label("role", "a b")).set(value);
        assertThat(text(null)).contains("\nlevel{role=\"a b\"} " + shown + "\n");
    }

    @Test
    void formatsBucketBoundsLikeGoAfterAnyLabels() {
        double[] bounds = {0.5, 1, 1048576};
        meters.histogram("sizes", "Of all.", bounds).observeNanos(0);
        meters.histogram("role_sizes", "By role.", bounds, new Label("role", "le="))
                .observeNanos(0);
        assertThat(text(null))
                .contains("sizes_bucket{le=\"0.5\"} 1\nsizes_bucket{le=\"1\"} 1\nsizes_bucket{le=\"1.048576e+06\"} 1\n")
                .contains("role_sizes_bucket{role=\"le=\",le=\"1\"} 1\n", "sizes_bucket{le=\"+Inf\"} 1\n");
    }

    /** The peer round-trip histogram is always exported, because alerts for slow links depend on it. */
    @Test
    void onlyCallLatencyRequiresExtensiveMetrics() {
        PrometheusMeters extensive = new PrometheusMeters(true);
        for (PrometheusMeters some : List.of(meters, extensive)) {
            some.histogram("etcd_network_peer_round_trip_time_seconds", "Trips.", new double[] {1})
                    .observe(1);
            some.histogram("grpc_server_handling_seconds", "Calls.", new double[] {1})
                    .observe(1);
        }
        assertThat(text(null))
                .contains("\netcd_network_peer_round_trip_time_seconds_count 1\n")
                .doesNotContain("grpc_server_handling_seconds");
        assertThat(new String(extensive.exposition().render(null).bytes(), UTF_8))
                .contains("\ngrpc_server_handling_seconds_count 1\n");
    }

    /** etcd has gauges whose names end like those of counters. */
    @Test
    void aGaugeMayHaveACountersName() {
        meters.gauge("etcd_server_proposals_committed_total", "Committed.", () -> 9);
        assertThat(text("text/plain")).contains("""
                        # TYPE etcd_server_proposals_committed_total gauge
                        etcd_server_proposals_committed_total 9
                        """);
    }

    @Test
    void reregisteredMeterReplacesPreviousOne() {
        meters.gauge("level", "Of the first.", () -> 1);
        meters.gauge("level", "Of the second.", () -> 2);
        assertThat(text(null)).contains("\nlevel 2\n");
    }

    @Test
    void servesOpenMetricsIfAccepted() {
        meters.counter("puts_total", "Puts.").increment();
        assertThat(text("application/openmetrics-text;version=1.0.0;q=0.5,text/plain"))
                .endsWith("# EOF\n");
        assertThat(meters.exposition().render(null).contentType()).startsWith("text/plain; version=0.0.4");
    }

    private String text(String accept) {
        return new String(meters.exposition().render(accept).bytes(), UTF_8);
    }
}
