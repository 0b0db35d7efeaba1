package dev.quoin.benchmarks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CapacitySearchTest {
    @ParameterizedTest
    @CsvSource({
        "5000, false, 17300, 15600, 17300",
        "30000, false, 7500, 6700, 7500",
        "15000, true, 17300, 15600, 17300",
        "5000, false, 0, 0, 0",
        "5000, false, 999999, 200000, 200000"
    })
    void endsJustBelowTheLimit(int start, boolean isNear, int limit, int min, int max)
            throws IOException, InterruptedException {
        assertThat(CapacitySearch.largest(start, isNear, nodes -> nodes <= limit))
                .isBetween(min, max);
    }
}
