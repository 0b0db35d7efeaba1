package dev.quoin.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TrialReportTest {
    @Test
    void plotsFiguresByMinute() {
        List<Map<String, Double>> minutes = List.of(Map.of("CPU", 80.0), Map.of("CPU", 40.0));
        TrialRow run = new TrialRow(1, "etcd", 100, Map.of(), Map.of(), Map.of(), minutes, List.of(), List.of());
        assertThat(TimePlot.of(List.of(run))).contains(">etcd<", ">80<", ">2 min<", "360.0,34.0 660.0,104.0");
    }

    @Test
    void plotsSelectedFiguresOfPeriodsAndCutsOffOutliers() {
        List<Map<String, Double>> periods =
                List.of(Map.of("CPU", 10.0, "disk", 1.0), Map.of("CPU", 1e6), Map.of("CPU", 20.0));
        TrialRow run = new TrialRow(1, "etcd", 0, Map.of(), Map.of(), Map.of(), List.of(), List.of(), periods);
        assertThat(TimePlot.of(List.of(run), List.of("CPU")))
                .contains("CPU (peaks are cut off)", ">80<", ">period 3<", "460.0,34.0 660.0,139.0")
                .doesNotContain("disk");
    }

    @Test
    void longClusterRunSeparatesColdAndWarmMinutes() {
        assertThat(clusterText(byMinute(1, "a", 10, 20, 10, 10, 10, 20), byMinute(1, "b", 20, 40, 10, 10, 2, 22)))
                .containsSubsequence("Minutes 1 to 2", "2.00 (2.00 to 2.00)", "Minutes 5 to 6", "0.80 (");
    }

    @Test
    void shortClusterRunComparesEachMinuteOverRounds() {
        assertThat(clusterText(
                        byMinute(1, "a", 10, 10),
                        byMinute(1, "b", 30, 5),
                        byMinute(2, "a", 20, 20),
                        byMinute(2, "b", 60, 10)))
                .containsSubsequence(
                        "Minute 1", "45 (30 to 60)", "interval 3.00 to 3.00", "Minute 2", "interval 0.50 to 0.50");
    }

    @Test
    void pairsTurnsByRouteAndStartAfterSkippedTurn() {
        assertThat(clusterText(
                        byTurn("a", Map.of(0, 10.0, 1, 10.0, 2, 90.0, 3, 30.0, 4, 20.0)),
                        byTurn("b", Map.of(0, 5.0, 1, 20.0, 3, 60.0, 4, 10.0))))
                .containsSubsequence(
                        "through leader",
                        "0.50 (0.50 to 0.50), 2 turns",
                        "through follower",
                        "2.00 (2.00 to 2.00), 2 turns");
    }

    @Test
    void everyFormatShowsOperationsPeriodsAndErrors() throws IOException {
        Report report = report(
                new TrialRow(
                        1,
                        "a",
                        0,
                        Map.of("hash: time, s", 2.0),
                        Map.of(),
                        Map.of("join: no space", 7L),
                        List.of(),
                        List.of(),
                        List.of(Map.of(Figures.UPDATES, 1234.0))),
                trial(1, "b", "hash: time, s", 5));

        assertThat(JsonReport.read(JsonReport.of(report))).isEqualTo(report);
        assertThat(report.hasFailures()).isTrue();
        assertThat(List.of(TerminalReport.of(report), MarkdownReport.of(report), HtmlReport.of(report)))
                .allSatisfy(page -> assertThat(page)
                        .containsSubsequence(
                                "a had failures",
                                "time, s: one round",
                                "2.50",
                                "Each period",
                                "1,234",
                                "join: no space"));
    }

    @Test
    void joinsAllBenchmarksInOneTableOfWinsAndLosses() {
        Map<String, Report> runs = new LinkedHashMap<>();
        runs.put("puts", Samples.report());
        runs.put("sustained", report(trial(1, "a", Figures.UPDATES, 100), trial(1, "b", Figures.UPDATES, 200)));
        runs.put("start", twoRounds(Figures.START_CPU, 2));
        runs.put("generator", twoRounds("load generator CPU, s", 2));
        runs.put("turns", report(byTurn("a", Map.of(0, 10.0, 2, 20.0)), byTurn("b", Map.of(0, 5.0, 2, 10.0))));

        assertThat(Overview.markdown(runs).split("\n\n", -1)[1])
                .contains(
                        "| puts: put, warm: p99 ms | rocksdb / etcd | 2 | 2 | 1.00 (1.00 to 1.00) | within noise |",
                        "| puts: resident MiB after the load | rocksdb / etcd | 200 | 100 | 2.00 | worse (no interval) |",
                        "| sustained: updates/s | b / a | 200 | 100 | 2.00 | better (no interval) |",
                        "| start: start CPU per member, s | b / a | 3 | 1.50 | 2.00 (2.00 to 2.00) | worse |",
                        "| turns: turns through leader: " + Figures.CPU_PER_WRITE
                                + " | b / a | 7.50 | 15 | 0.50 (0.50 to 0.50) | better |")
                .doesNotContain("generator");
    }

    @Test
    void failureLeavesOnlyItsOperationUndecided() {
        Map<String, Double> figures = Map.of("hash: time, s", 1.0, "busy-join: time, s", 1.0);
        Report report = report(
                new TrialRow(1, "a", 0, figures, Map.of("busy-join: deadline exceeded", 1L)),
                new TrialRow(1, "b", 0, figures, Map.of()));

        assertThat(Overview.markdown(Map.of("run", report)))
                .contains(
                        "| run: hash: time, s | b / a | 1 | 1 | 1.00 | tie (no interval) |",
                        "| run: busy-join: time, s | b / a | 1 | 1 | 1.00 | undecided (failures) |");
    }

    @Test
    void lossDependsOnDirectionOfFigure() {
        assertThat(new Verdict(twoRounds(Figures.START_CPU, 2)).losses(10))
                .containsExactly("b is worse than a in start CPU per member, s has the ratio 2.00 (2.00 to 2.00)");
        assertThat(new Verdict(twoRounds(Figures.CAPACITY, 2)).losses(10)).isEmpty();
        assertThat(new Verdict(twoRounds(Figures.CAPACITY, 0.5)).losses(10)).hasSize(1);
    }

    @Test
    void comparesTrialsOfTwoRuns() {
        assertThat(TwoRuns.compare(twoRounds(Figures.START_CPU, 1), twoRounds(Figures.START_CPU, 3)))
                .containsPattern("a +start CPU per member, s .* 1.00 +no")
                .containsPattern("b +start CPU per member, s .* 3.00 +yes");
    }

    @Test
    void rendersEveryPublishedResult() throws IOException {
        Map<String, Report> runs = new LinkedHashMap<>();
        try (Stream<Path> files = Files.walk(Path.of("results"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String text = Files.readString(file);
                if (text.contains("\"machine\":")) {
                    Report report = JsonReport.read(text);
                    assertThat(TerminalReport.of(report)).as("%s", file).contains(report.baseline());
                    assertThat(MarkdownReport.of(report)).contains(report.command());
                    runs.put(file.toString(), report);
                }
            }
        }
        assertThat(Overview.text(runs)).contains("wins and losses", Figures.UPDATES);
    }

    private static Report report(TrialRow... rows) {
        List<ServerInfo> servers = List.of(new ServerInfo("a", "1", List.of()), new ServerInfo("b", "1", List.of()));
        return new Report(
                Report.FORMAT,
                "",
                "",
                "a",
                Map.of(),
                Map.of(),
                servers,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(rows),
                List.of());
    }

    private static Report twoRounds(String figure, double ratio) {
        return report(
                trial(1, "a", figure, 1),
                trial(1, "b", figure, ratio),
                trial(2, "a", figure, 2),
                trial(2, "b", figure, 2 * ratio));
    }

    private static TrialRow trial(int round, String server, String figure, double value) {
        return new TrialRow(round, server, 0, Map.of(figure, value), Map.of());
    }

    private static String clusterText(TrialRow... runs) {
        return TerminalReport.of(report(runs));
    }

    private static TrialRow byTurn(String server, Map<Integer, Double> cpuByStart) {
        List<TrialRow.Turn> turns = cpuByStart.keySet().stream()
                .sorted()
                .map(start -> new TrialRow.Turn(
                        start,
                        start % 2 == 0 ? "leader" : "follower",
                        Map.of(Figures.CPU_PER_WRITE, cpuByStart.get(start))))
                .toList();
        return new TrialRow(1, server, 100, Map.of(), Map.of(), Map.of(), List.of(), turns, List.of());
    }

    private static TrialRow byMinute(int round, String server, double... cpu) {
        List<Map<String, Double>> minutes = Arrays.stream(cpu)
                .mapToObj(value -> Map.of(Figures.CPU_PER_WRITE, value))
                .toList();
        return new TrialRow(round, server, 100, Map.of(), Map.of(), Map.of(), minutes, List.of(), List.of());
    }
}
