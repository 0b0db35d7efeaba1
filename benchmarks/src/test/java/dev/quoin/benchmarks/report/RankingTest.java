package dev.quoin.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
    void smallSizesShowTheDifferenceThatDecides() throws IOException {
        String json = JsonReport.of(report)
                .replace("" + (64 << 20), "" + (1600 << 10))
                .replace("" + (128 << 20), "" + (2400 << 10));

        assertThat(rows(JsonReport.read(json)))
                .contains("disk after the load, MiB|rocksdb|1.56|2.34|--backend=rocksdb");
    }

    @Test
    void stallsInFewRoundsCountTowardsP99() {
        assertThat(rows(withEveryTenthRound(2000))).contains("p99 latency, ms|rocksdb|1.98|5.94|--backend=rocksdb");
        assertThat(rows(withEveryTenthRound(300_000))).contains("p99 latency, ms|etcd|270.00|5.94|the program etcd");
        assertThat(rows(withEveryTenthRound(10_000))).contains("p99 latency, ms|tie: etcd, rocksdb|9.00|5.94|any");
    }

    private static Report withEveryTenthRound(double maxMicros) {
        List<PhaseRow> phases = new ArrayList<>();
        for (int round = 1; round <= 120; round++) {
            phases.add(uniformLatency(round, "rocksdb", round % 10 == 0 ? maxMicros : 2000));
            phases.add(uniformLatency(round, "etcd", 6000));
        }
        return Samples.report(phases);
    }

    private static PhaseRow uniformLatency(int round, String server, double max) {
        return new PhaseRow(
                round,
                server,
                "put",
                PhaseRow.WARM,
                500,
                0,
                Map.of(),
                List.of(),
                0.5,
                1000,
                null,
                0.5 * max,
                0.99 * max,
                0.999 * max,
                max,
                10.0,
                3.0,
                null,
                null,
                Map.of(),
                List.of());
    }

    @Test
    void serverWithFailedRequestsCannotWin() throws IOException {
        assertThat(rows(with("\"errors\": 0", "\"errors\": 1"))).isNotEmpty().noneMatch(row -> row.contains("rocksdb"));
    }

    @Test
    void serverThatFailedOnlyInWarmUpCannotWin() throws IOException {
        Report run = with("\"failures\": .", "$0{\"server\": \"rocksdb\", \"stage\": \"WARM_UP\"}");
        assertThat(rows(run)).isNotEmpty().noneMatch(row -> row.contains("rocksdb"));
    }

    @Test
    void marksRestartsAndNamesServerWithoutAotCache() throws IOException {
        Report run = withCaches(false, true);

        assertThat(rows(run))
                .anyMatch(row -> row.startsWith("restart time, ms (missing AOT caches)|"))
                .anyMatch(row -> row.startsWith("peak memory, MiB (missing AOT caches)|"));
        assertThat(rows(withCaches(false, null))).isEqualTo(rows(run));
        assertThat(run.states().getFirst().restarted(1, 1).aotCache()).isFalse();
        assertThat(List.of(HtmlReport.of(run), MarkdownReport.of(run), TerminalReport.of(run)))
                .allSatisfy(page -> assertThat(page).contains("rocksdb ran without an AOT cache", "bin/make-cache"));
    }

    @Test
    void warnsIfEveryServerLacksAotCache() throws IOException {
        assertThat(TerminalReport.of(withCaches(false, false))).contains("rocksdb and etcd ran without an AOT cache");
    }

    @Test
    void doesNotMarkServersWithCacheOrWithoutJvm() throws IOException {
        assertThat(List.of(withCaches(true, true), withCaches(true, null), report))
                .allSatisfy(run -> assertThat(TerminalReport.of(run)).doesNotContain("AOT"));
    }

    private Report withCaches(Boolean first, Boolean second) throws IOException {
        return with(
                "(?s)(\"diskBytes.*)(\"diskBytes)",
                "\"aotCache\": %s, $1\"aotCache\": %s, $2".formatted(first, second));
    }

    @Test
    void marksSizesAfterUnequalWrites() throws IOException {
        assertThat(rows(with("\"disk\": .", "$0{\"server\": \"etcd\", \"puts\": 500},")))
                .anyMatch(row -> row.startsWith("disk after the load, MiB (unequal writes)"));
    }

    @Test
    void ranksStoresWithoutTheirPreallocatedLogs() throws IOException {
        String sizes = "\"storeBytes\": %d, \"restoredStoreBytes\": %d, ";
        Report run = with(
                "(?s)(\"diskBytes.*)(\"diskBytes)",
                sizes.formatted(20 << 20, 10 << 20) + "$1" + sizes.formatted(21 << 20, 10 << 20) + "$2");

        assertThat(rows(run))
                .contains(
                        "store after the restore, MiB|tie: rocksdb, etcd|10|10|any",
                        "store after the load, MiB|tie: rocksdb, etcd|20|21|any")
                .noneMatch(row -> row.startsWith("disk after"));
    }

    @Test
    void ranksWrittenBytes() throws IOException {
        String etcd = "$0{\"round\": 1, \"server\": \"etcd\", \"puts\": %d, \"writtenBytes\": %d},";

        assertThat(rows(with("\"disk\": .", etcd.formatted(1000, 2 << 20))))
                .contains("written under load, MiB|etcd|3.00|2.00|the program etcd");
        assertThat(rows(with("\"disk\": .", etcd.formatted(500, 2 << 20))))
                .contains("written per put, KiB|rocksdb|3.07|4.10|--backend=rocksdb");
    }

    @Test
    void snapshotReportHasOneVerdictAndOneP99() throws IOException {
        Report run = JsonReport.read(JsonReport.of(withEveryTenthRound(300_000)).replace("\"put\"", "\"replay\""));

        assertThat(List.of(HtmlReport.of(run), MarkdownReport.of(run), TerminalReport.of(run)))
                .allSatisfy(page -> assertThat(page)
                        .containsSubsequence("best candidate", "270.00", "replay, warm", "270.00")
                        .doesNotContain("against etcd", "ratios to", "×etcd", Verdict.NOISE, "1.98"));
        assertThat(new Verdict(run).losses(5)).isEmpty();
    }
}
