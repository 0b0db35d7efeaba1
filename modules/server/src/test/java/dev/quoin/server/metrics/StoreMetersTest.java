package dev.quoin.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.host.Meters;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class StoreMetersTest {
    private final PrometheusMeters member = new PrometheusMeters(false);
    private final StoreMeters stores = new StoreMeters(member);

    @Test
    void showsOnlyCurrentStore() {
        open("1", 10);
        stores.select(Path.of("1"));
        open("2", 20);
        assertThat(scrape()).contains("pages 10\n", "files 10\n", "opens_total 2\n");
        open("2", 30);
        stores.select(Path.of("2"));
        assertThat(scrape()).contains("pages 30\n", "files 30\n", "opens_total 3\n");
    }

    @Test
    void failingCallbackHidesNoOtherMetric() {
        open("1", 10).gauge("broken", "Throws.", () -> {
            throw new IllegalStateException("closed");
        });
        stores.select(Path.of("1"));
        assertThat(scrape()).contains("pages 10\n");
    }

    private Meters open(String directory, int value) {
        Meters meters = stores.of(Path.of(directory));
        meters.gauge("pages", "Pages.", () -> value);
        meters.gauge("files", "Files.").set(value);
        meters.counter("opens_total", "Opens.").increment();
        return meters;
    }

    private String scrape() {
        return new String(member.exposition().render(null).bytes(), StandardCharsets.UTF_8);
    }
}
