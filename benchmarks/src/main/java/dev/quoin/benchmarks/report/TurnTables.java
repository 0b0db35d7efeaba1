package dev.quoin.benchmarks.report;

import dev.quoin.benchmarks.report.ClusterReport.Run;
import dev.quoin.benchmarks.report.ClusterReport.Turn;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Compares the turns of {@code bench cluster}. It uses means, because a median would hide flushes and compactions. */
final class TurnTables {
    /** Identifies the turns in which the servers received the same requests. */
    private record Position(int round, long startMillis) {}

    private final ClusterReport report;

    TurnTables(ClusterReport report) {
        this.report = report;
    }

    /** Returns one table for each route. */
    List<Grid> tables() {
        return turns().map(Turn::through).distinct().map(this::table).toList();
    }

    private Stream<Turn> turns() {
        return report.results().stream().flatMap(run -> run.turns().stream());
    }

    private Grid table(String through) {
        List<List<String>> rows = turns().flatMap(turn -> turn.figures().keySet().stream())
                .distinct()
                .map(name -> row(through, name))
                .toList();
        return new Grid(
                "Turns through " + through + ": means, and their ratio (99% confidence interval)",
                report.comparison().header(),
                rows);
    }

    private List<String> row(String through, String name) {
        List<Map<Position, Double>> samples = report.servers().stream()
                .map(server -> values(server.label(), through, name))
                .toList();
        List<String> row = new ArrayList<>(List.of(name));
        samples.forEach(values -> row.add(mean(List.copyOf(values.values()))));
        samples.stream().skip(1).forEach(values -> row.add(ratio(values, samples.getFirst())));
        return row;
    }

    private Map<Position, Double> values(String server, String through, String name) {
        Map<Position, Double> values = new LinkedHashMap<>();
        for (Run run : report.runsOf(server)) {
            for (Turn turn : run.turns()) {
                Double value = turn.figures().get(name);
                if (value != null && turn.through().equals(through)) {
                    values.put(new Position(run.round(), turn.startMillis()), value);
                }
            }
        }
        return values;
    }

    private static String mean(List<Double> values) {
        String bounds = Interval.ofMeans(values, Collections.nCopies(values.size(), 1.0))
                .map(mean -> " (" + ClusterReport.number(mean.low()) + " to " + ClusterReport.number(mean.high()) + ")")
                .orElse("");
        return values.isEmpty() ? "" : ClusterReport.number(Interval.mean(values)) + bounds;
    }

    /** A server skips a turn if a compaction or list has extended the previous one, so only shared turns count. */
    private static String ratio(Map<Position, Double> values, Map<Position, Double> base) {
        List<Position> shared =
                values.keySet().stream().filter(base::containsKey).toList();
        return Interval.ofMeans(
                        shared.stream().map(values::get).toList(),
                        shared.stream().map(base::get).toList())
                .map(ratio -> ratio.text() + ", " + shared.size() + " turns")
                .orElse("");
    }
}
