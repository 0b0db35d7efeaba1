package dev.quoin.net.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ConnectionLimitTest {
    @Test
    void defaultShrinksWithSmallHeap() {
        assertThat(limit(Map.of(), 256 << 20)).isEqualTo(20_000);
        assertThat(limit(Map.of(), 70_000_000)).isEqualTo(14_000);
    }

    @Test
    void explicitLimitIgnoresHeap() {
        assertThat(limit(Map.of("max-connections", "20000"), 70_000_000)).isEqualTo(20_000);
    }

    private static int limit(Map<String, String> settings, long heapBytes) {
        return NetOptions.of(NetOptions.spec().read(settings), heapBytes)
                .limits()
                .maxOpen();
    }
}
