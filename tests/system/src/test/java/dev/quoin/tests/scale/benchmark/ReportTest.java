package dev.quoin.tests.scale.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReportTest {

    @Test
    void computesRatiosWithinEachRound() {
        assertThat(table(10, 5, 20, 16, 40, 24))
                .contains("| figure | etcd | quoin | quoin / etcd |")
                .contains("| CPU | 20 (10 to 40) | 16 (5 to 24) | 0.6 (0.5 to 0.8) |");
    }

    @Test
    void marksRatioWhoseRangeIncludesOne() {
        assertThat(table(10, 9, 10, 12)).contains("| 1.05 (0.9 to 1.2), within noise |");
    }

    @Test
    void omitsRatioIfBaselineIsZero() {
        assertThat(table(0, 2)).contains("| CPU | 0 | 2 | n/a |", "One round does not show the noise.");
    }

    /** Takes the values of etcd and Quoin for the first round, then for the second, and so on. */
    private static String table(double... values) {
        List<String> labels = List.of("etcd", "quoin");
        List<Turn.Result> results = new ArrayList<>();
        for (int i = 0; i < values.length; i++) {
            results.add(new Turn.Result(i / 2 + 1, labels.get(i % 2), Map.of("CPU", values[i]), ""));
        }
        return Report.table(labels, results);
    }
}
