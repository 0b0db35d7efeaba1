package dev.quoin.benchmarks.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The results of {@code bench cluster} or {@code bench upkeep}.
 *
 * @param servers the compared servers; ratios refer to the first one
 * @param results one entry per round and server
 * @param probes the trials of a capacity search
 */
public record ClusterReport(
        String command, Map<String, String> machine, List<ServerInfo> servers, List<Run> results, List<Run> probes) {
    /** The name of the figure for the median latency. */
    public static final String LEASE_P50 = "Lease update p50, ms";

    /** The name of the figure that limits the capacity. */
    public static final String LEASE_P99 = "Lease update p99, ms";

    /** The name of the figure for the CPU time of the servers. */
    public static final String CPU = "CPU per write, all members, µs";

    private static final int SHOWN_THREADS = 12;

    /** The first and the last of this many parts of a trial show the cold and the warm figures. */
    private static final int PARTS = 3;

    /**
     * The measurements of one server in one round.
     *
     * @param figures the values by name; a name includes the unit
     * @param cpuByThread the CPU per write in µs, by thread group
     * @param errors the number of failures by error
     * @param minutes the figures of each full minute of a trial, by name
     * @param turns the turns that began after the warm-up
     */
    public record Run(
            int round,
            String server,
            int nodes,
            Map<String, Double> figures,
            Map<String, Double> cpuByThread,
            Map<String, Long> errors,
            List<Map<String, Double>> minutes,
            List<Turn> turns) {
        /** Creates a run without figures by minute or turn. */
        public Run(
                int round,
                String server,
                int nodes,
                Map<String, Double> figures,
                Map<String, Double> cpuByThread,
                Map<String, Long> errors) {
            this(round, server, nodes, figures, cpuByThread, errors, List.of(), List.of());
        }
    }

    /**
     * The measurements of one turn.
     *
     * @param startMillis the planned start, as the time under load since the warm-up
     * @param through the members that received the writes and gets
     */
    public record Turn(long startMillis, String through, Map<String, Double> figures) {}

    /** Returns the tables, followed by the errors and warnings. */
    public String text() {
        List<Grid> tables = new ArrayList<>(List.of(comparison()));
        int minutes =
                results.stream().mapToInt(run -> run.minutes().size()).min().orElse(0);
        if (minutes >= 2 * PARTS) {
            tables.add(byMinute(0, minutes / PARTS));
            tables.add(byMinute(minutes - minutes / PARTS, minutes));
        } else if (minutes > 1) {
            IntStream.range(0, minutes)
                    .forEach(minute -> tables.add(comparison(
                            "Minute " + (minute + 1), run -> run.minutes().get(minute))));
        }
        tables.addAll(new TurnTables(this).tables());
        for (ServerInfo server : servers) {
            Grid threads = threads(server.label());
            if (!threads.rows().isEmpty()) {
                tables.add(threads);
            }
        }
        return text(tables);
    }

    String text(List<Grid> tables) {
        StringBuilder text = new StringBuilder(TerminalReport.text(tables));
        for (Run run : results) {
            if (!run.errors().isEmpty()) {
                text.append("\nErrors of " + run.server() + " in round " + run.round() + ":\n");
                run.errors().forEach((error, count) -> text.append("  " + count + ": " + error + "\n"));
            }
        }
        Caveats.busy(machine).ifPresent(warning -> text.append("\nWARNING: " + warning + "\n"));
        return text.toString();
    }

    Grid comparison() {
        return comparison("Kubernetes cluster", Run::figures);
    }

    private Grid comparison(String title, Function<Run, Map<String, Double>> table) {
        List<String> labels = servers.stream().map(ServerInfo::label).toList();
        List<String> others = labels.subList(1, labels.size());
        List<String> header = new ArrayList<>(List.of(""));
        header.addAll(labels);
        others.forEach(label -> header.add(label + " / " + labels.getFirst()));
        List<List<String>> rows = new ArrayList<>();
        for (String name : names(results, table)) {
            List<String> row = new ArrayList<>(List.of(name));
            labels.forEach(label -> row.add(cell(values(runsOf(label), table, name))));
            others.forEach(label -> row.add(ratioCell(ratios(label, labels.getFirst(), table, name))));
            rows.add(row);
        }
        return new Grid(title + ": median (lowest to highest round)", header, rows);
    }

    /**
     * Compares the means of some minutes. A median would hide the few that have a compaction or a list. Only CPU time
     * gets an interval, because the memory of successive minutes is not independent, and their p99 is heavily skewed.
     */
    private Grid byMinute(int from, int to) {
        List<List<String>> rows = new ArrayList<>();
        for (String name : names(results, run -> run.minutes().get(from))) {
            List<List<Double>> samples = servers.stream()
                    .map(server -> minuteValues(server.label(), name, from, to))
                    .toList();
            List<String> row = new ArrayList<>(List.of(name));
            samples.forEach(values -> row.add(values.isEmpty() ? "" : number(Interval.mean(values))));
            samples.stream()
                    .skip(1)
                    .forEach(values -> row.add(Interval.ofMeans(values, samples.getFirst())
                            .map(ratio -> name.equals(CPU) ? ratio.text() : number(ratio.mean()))
                            .orElse("")));
            rows.add(row);
        }
        return new Grid(
                "Minutes " + (from + 1) + " to " + to + ": means, and their ratio (99% confidence interval)",
                comparison().header(),
                rows);
    }

    private List<Double> minuteValues(String label, String name, int from, int to) {
        return runsOf(label).stream()
                .flatMap(run -> run.minutes().subList(from, to).stream())
                .map(minute -> minute.get(name))
                .filter(Objects::nonNull)
                .toList();
    }

    private Grid threads(String label) {
        List<Run> runs = runsOf(label);
        Comparator<String> byCpu = Comparator.comparingDouble(
                group -> Median.of(values(runs, Run::cpuByThread, group)).value());
        List<List<String>> rows = names(runs, Run::cpuByThread).stream()
                .sorted(byCpu.reversed())
                .limit(SHOWN_THREADS)
                .map(group -> List.of(group, cell(values(runs, Run::cpuByThread, group))))
                .toList();
        return new Grid("CPU of " + label + " by thread group", List.of("threads", "µs per write"), rows);
    }

    List<Run> runsOf(String label) {
        return results.stream().filter(run -> run.server().equals(label)).toList();
    }

    /** Returns the ratio of each round in which both servers have the figure. */
    private List<Double> ratios(String label, String baseline, Function<Run, Map<String, Double>> table, String name) {
        List<Double> ratios = new ArrayList<>();
        for (Run run : runsOf(label)) {
            for (Run base : runsOf(baseline)) {
                Double value = table.apply(run).get(name);
                Double divisor = table.apply(base).get(name);
                if (run.round() == base.round() && value != null && divisor != null && divisor > 0) {
                    ratios.add(value / divisor);
                }
            }
        }
        return ratios;
    }

    private static List<String> names(List<Run> runs, Function<Run, Map<String, Double>> table) {
        return runs.stream()
                .flatMap(run -> table.apply(run).keySet().stream())
                .distinct()
                .toList();
    }

    private static List<Double> values(List<Run> runs, Function<Run, Map<String, Double>> table, String name) {
        List<Double> values = new ArrayList<>();
        for (Run run : runs) {
            Double value = table.apply(run).get(name);
            if (value != null) {
                values.add(value);
            }
        }
        return values;
    }

    private static String ratioCell(List<Double> ratios) {
        Interval interval = Interval.of(ratios).orElse(null);
        if (interval == null) {
            return cell(ratios);
        }
        return cell(ratios) + ", 99% interval " + interval.bounds() + (interval.isNoise() ? ", " + Verdict.NOISE : "");
    }

    private static String cell(List<Double> values) {
        if (values.isEmpty()) {
            return "";
        }
        Median median = Median.of(values);
        return values.size() == 1
                ? number(median.value())
                : number(median.value()) + " (" + number(median.min()) + " to " + number(median.max()) + ")";
    }

    static String number(double value) {
        if (value >= 100 || value == Math.rint(value)) {
            return String.format(Locale.ROOT, "%,.0f", value);
        }
        return value >= 10 ? String.format(Locale.ROOT, "%.1f", value) : String.format(Locale.ROOT, "%.2f", value);
    }
}
