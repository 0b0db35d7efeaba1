package dev.quoin.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class RankingTest {
    private final Report report = Samples.report(List.of(
            Samples.row(1, "rocksdb", 1000, 10.0),
            Samples.row(1, "etcd", 1000, 40.0),
            Samples.row(2, "rocksdb", 1000, 10.1),
            Samples.row(2, "etcd", 1000, 40.0)));

    private static List<String> rows(Report run) {
        return Ranking.of(run).orElseThrow().rows().stream()
                .map(row -> String.join("|", row))
                .toList();
    }

    private Report with(String pattern, String replacement) throws IOException {
        return JsonReport.read(JsonReport.of(report).replaceFirst(pattern, replacement));
    }

    @Test
    void namesBestServerAndItsFlags() {
        assertThat(rows(report))
                .contains(
                        "p99 latency, ms|tie: rocksdb, etcd|2.00|2.00|any",
                        "CPU per request, µs|rocksdb|10.1|40.0|--backend=rocksdb",
                        "peak memory, MiB|etcd|210|110|the program etcd",
                        "disk after the load, MiB|rocksdb|64|128|--backend=rocksdb");
        assertThat(List.of(HtmlReport.of(report), MarkdownReport.of(report), TerminalReport.of(report)))
                .allSatisfy(
                        page -> assertThat(page).containsSubsequence("best candidate", "restart time", "ratios to"));
    }

    @Test
    void unprovenOrSmallDifferenceIsTie() throws IOException {
        assertThat(rows(Samples.report())).contains("CPU per request, µs|tie: rocksdb, etcd|11.0|32.0|any");
        assertThat(rows(with("" + (210 << 20), "" + (115 << 20))))
                .contains("peak memory, MiB|tie: etcd, rocksdb|115|110|any");
        assertThat(rows(Samples.report(report.phases().subList(0, 2))))
                .contains("CPU per request, µs|undecided|10.0|40.0|");
    }

    @Test
    void serverWithFailedRequestsCannotWin() throws IOException {
        assertThat(rows(with("\"errors\": 0", "\"errors\": 1"))).isNotEmpty().noneMatch(row -> row.contains("rocksdb"));
    }

    @Test
    void marksSizesAfterUnequalWrites() throws IOException {
        assertThat(rows(with("\"disk\": .", "$0{\"server\": \"etcd\", \"puts\": 500},")))
                .anyMatch(row -> row.startsWith("disk after the load, MiB (unequal writes)"));
    }
}
