package dev.quoin.benchmarks.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The tables of a report's {@linkplain Report#results named figures}. The rows' contents decide which ones exist. */
final class TrialTables {
    private static final int SHOWN_THREADS = 12;

    /** The first and the last of this many parts of a trial show the cold and the warm figures. */
    private static final int PARTS = 3;

    /** The measures that get a table of their own, with a row for each operation. */
    private static final List<String> MEASURES =
            List.of(Figures.TIME, Figures.SERVER_CPU, "peak resident memory, MiB", Figures.DISK, "disk writes, MiB");

    private final Report report;
    private final List<TrialRow> results;

    /** The servers, beginning with the baseline. */
    private final List<String> labels;

    TrialTables(Report report) {
        this.report = report;
        results = report.results();
        labels = report.baselineFirst();
    }

    /** Returns the tables that have rows. */
    List<Grid> tables() {
        List<Grid> tables = new ArrayList<>(wholeTrial());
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
        tables.addAll(new TurnTables(report).tables(header()));
        tables.add(periods());
        labels.forEach(label -> tables.add(threads(label)));
        tables.add(errors());
        return tables.stream().filter(table -> !table.rows().isEmpty()).toList();
    }

    private List<Grid> wholeTrial() {
        Grid all = comparison("Whole trial", TrialRow::figures);
        List<List<String>> others = new ArrayList<>(all.rows());
        List<Grid> tables = new ArrayList<>();
        for (String measure : MEASURES) {
            List<List<String>> rows = new ArrayList<>();
            for (List<String> row : all.rows()) {
                if (row.getFirst().endsWith(Figures.SEPARATOR + measure)) {
                    others.remove(row);
                    rows.add(new ArrayList<>(row));
                    rows.getLast().set(0, row.getFirst().replace(Figures.SEPARATOR + measure, ""));
                }
            }
            tables.add(new Grid(withMethod(measure) + "; lower is better", all.header(), rows));
        }
        tables.add(new Grid(all.title(), all.header(), others));
        return tables;
    }

    private String withMethod(String title) {
        boolean single = results.stream().allMatch(run -> run.round() == 1);
        return title + ": " + (single ? Caveats.ONE_ROUND : "median (lowest to highest round)");
    }

    private List<String> others() {
        return labels.subList(1, labels.size());
    }

    private List<String> header() {
        List<String> header = new ArrayList<>(List.of(""));
        header.addAll(labels);
        others().forEach(label -> header.add(label + " / " + report.baseline()));
        return header;
    }

    private Grid comparison(String title, Function<TrialRow, Map<String, Double>> table) {
        List<List<String>> rows = new ArrayList<>();
        for (String name : names(results, table)) {
            List<String> row = new ArrayList<>(List.of(name));
            labels.forEach(label -> row.add(cell(values(report.resultsOf(label), table, name))));
            others().forEach(label -> row.add(ratioCell(ratios(label, table, name))));
            rows.add(row);
        }
        return new Grid(withMethod(title), header(), rows);
    }

    private Grid periods() {
        List<String> names = results.stream()
                .flatMap(run -> run.periods().stream())
                .flatMap(period -> period.keySet().stream())
                .distinct()
                .toList();
        List<List<String>> rows = new ArrayList<>();
        for (TrialRow run : results) {
            for (Map<String, Double> period : run.periods()) {
                List<String> row = new ArrayList<>(List.of(run.server(), String.valueOf(run.round())));
                names.forEach(
                        name -> row.add(cell(Stream.ofNullable(period.get(name)).toList())));
                rows.add(row);
            }
        }
        return new Grid(
                "Each period",
                Stream.concat(Stream.of("server", "round"), names.stream()).toList(),
                rows);
    }

    private Grid errors() {
        List<List<String>> rows = new ArrayList<>();
        for (TrialRow run : results) {
            run.errors()
                    .forEach((error, count) -> rows.add(List.of(
                            error.replace('\n', ' '), run.server(), Integer.toString(run.round()), count.toString())));
        }
        return new Grid("Errors", List.of("error", "server", "round", "count"), rows);
    }

    /**
     * Compares the means of some minutes. A median would hide the few that have a compaction or a list. Only CPU time
     * gets an interval, because the memory of successive minutes is not independent, and their p99 is heavily skewed.
     */
    private Grid byMinute(int from, int to) {
        List<List<String>> rows = new ArrayList<>();
        for (String name : names(results, run -> run.minutes().get(from))) {
            List<List<Double>> samples = labels.stream()
                    .map(label -> minuteValues(label, name, from, to))
                    .toList();
            List<String> row = new ArrayList<>(List.of(name));
            samples.forEach(values -> row.add(values.isEmpty() ? "" : number(Interval.mean(values))));
            samples.stream()
                    .skip(1)
                    .forEach(values -> row.add(Interval.ofMeans(values, samples.getFirst())
                            .map(ratio -> name.equals(Figures.CPU_PER_WRITE) ? ratio.text() : number(ratio.mean()))
                            .orElse("")));
            rows.add(row);
        }
        return new Grid(
                "Minutes " + (from + 1) + " to " + to + ": means, and their ratio (99% confidence interval)",
                header(),
                rows);
    }

    private List<Double> minuteValues(String label, String name, int from, int to) {
        return report.resultsOf(label).stream()
                .flatMap(run -> run.minutes().subList(from, to).stream())
                .map(minute -> minute.get(name))
                .filter(Objects::nonNull)
                .toList();
    }

    private Grid threads(String label) {
        List<TrialRow> runs = report.resultsOf(label);
        Comparator<String> byCpu = Comparator.comparingDouble(
                group -> Median.of(values(runs, TrialRow::cpuByThread, group)).value());
        List<List<String>> rows = names(runs, TrialRow::cpuByThread).stream()
                .sorted(byCpu.reversed())
                .limit(SHOWN_THREADS)
                .map(group -> List.of(group, cell(values(runs, TrialRow::cpuByThread, group))))
                .toList();
        return new Grid("CPU of " + label + " by thread group", List.of("threads", "µs per write"), rows);
    }

    /** Returns the ratio of each round in which both servers have the figure. */
    List<Double> ratios(String label, Function<TrialRow, Map<String, Double>> table, String name) {
        List<Double> ratios = new ArrayList<>();
        for (TrialRow run : report.resultsOf(label)) {
            for (TrialRow base : report.resultsOf(report.baseline())) {
                Double value = table.apply(run).get(name);
                Double divisor = table.apply(base).get(name);
                if (run.round() == base.round() && value != null && divisor != null && divisor > 0) {
                    ratios.add(value / divisor);
                }
            }
        }
        return ratios;
    }

    static List<String> names(List<TrialRow> runs, Function<TrialRow, Map<String, Double>> table) {
        return runs.stream()
                .flatMap(run -> table.apply(run).keySet().stream())
                .distinct()
                .toList();
    }

    static List<Double> values(List<TrialRow> runs, Function<TrialRow, Map<String, Double>> table, String name) {
        List<Double> values = new ArrayList<>();
        for (TrialRow run : runs) {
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
