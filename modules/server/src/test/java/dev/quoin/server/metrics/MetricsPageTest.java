package dev.quoin.server.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.host.Agent;
import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.PageRequest;
import dev.quoin.server.host.ThreadHost;
import java.io.ByteArrayInputStream;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricsPageTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "gzip                 | true",
                "br, GZIP, zstd       | true",
                "gzip;q=0.5, identity | true",
                "gzip;q=0             | false",
                "gzip; q=0.0, br      | false",
                "identity             | false",
                "                     | false"
            })
    void compressesIfClientAcceptsGzip(String encodings, boolean compressed) throws Exception {
        PrometheusMeters meters = new PrometheusMeters(false);
        meters.counter("puts_total", "Puts.").add(2);
        CompletableFuture<Page> response = new CompletableFuture<>();
        try (Agent agent = new ThreadHost().startAgent("metrics", 16, () -> {})) {
            PageRequest request = new PageRequest(
                    "GET",
                    "/metrics",
                    Map.of(),
                    name -> name.equals("accept-encoding") ? encodings : null,
                    Runnable::run);
            new MetricsPage(meters.exposition(), agent).serve(request, response::complete);
            Page page = response.get(1, TimeUnit.MINUTES);

            assertThat(page.headers().get("Content-Encoding")).isEqualTo(compressed ? "gzip" : null);
            byte[] text = compressed
                    ? new GZIPInputStream(new ByteArrayInputStream(page.body())).readAllBytes()
                    : page.body();
            assertThat(new String(text, UTF_8)).contains("\nputs_total 2\n");
        }
    }
}
