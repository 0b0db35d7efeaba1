package dev.quoin.benchmarks.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Compares two runs, such as the runs of two commits. Within a run, the values of a metric in the individual rounds
 * span a range. A difference between the runs counts only if their ranges do not overlap, because a smaller difference
 * may be noise.
 */
public final class TwoRuns {
    private static final List<Metric> METRICS = List.of(Metric.RATE, Metric.P99, Metric.SERVER_CPU);
    private static final List<String> HEADER =
            List.of("server", "figure", "before", "its rounds", "after", "its rounds", "after/before", "differs");

    private TwoRuns() {}

    /** Returns a table for each workload that appears in both runs. Servers are matched by label. */
    public static String compare(Report before, Report after) {
        Summary old = new Summary(before);
        Summary newer = new Summary(after);
        List<Grid> tables = old.titles().stream()
                .map(title -> new Grid(title, HEADER, rows(title, old, newer)))
                .filter(table -> !table.rows().isEmpty())
                .toList();
        return TerminalReport.text(tables);
    }

    private static List<List<String>> rows(String title, Summary old, Summary newer) {
        List<List<String>> rows = new ArrayList<>();
        for (String server : old.servers()) {
            for (Metric metric : METRICS) {
                Optional<Median> before = old.median(title, server, metric);
                Optional<Median> after = newer.median(title, server, metric);
                if (before.isPresent() && after.isPresent()) {
                    boolean single = Math.min(
                                    old.rows(title, server).size(),
                                    newer.rows(title, server).size())
                            == 1;
                    rows.add(row(server, metric, before.get(), after.get(), single));
                }
            }
        }
        return rows;
    }

    /**
     * Returns one table row. {@code single} is true if either run has only one round, in which case the noise is
     * unknown.
     */
    private static List<String> row(String server, Metric metric, Median before, Median after, boolean single) {
        boolean differs = before.max() < after.min() || after.max() < before.min();
        return List.of(
                server,
                metric.title(),
                number(metric, before.value()),
                rounds(metric, before),
                number(metric, after.value()),
                rounds(metric, after),
                String.format(Locale.ROOT, "%.2f", after.value() / before.value()),
                single ? Caveats.ONE_ROUND : differs ? "yes" : "no");
    }

    private static String rounds(Metric metric, Median median) {
        return number(metric, median.min()) + " to " + number(metric, median.max());
    }

    private static String number(Metric metric, double value) {
        return String.format(Locale.ROOT, metric.format(), value);
    }
}
