package dev.quoin.benchmarks.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Plots the figures of {@code cluster} or {@code sustained} over time, with one panel per figure and one line per
 * trial.
 */
public final class TimePlot {
    private static final int WIDTH = 800;
    private static final int PANEL = 200;
    private static final double LEFT = 60;
    private static final double RIGHT = 660;
    private static final double HEIGHT = 140;
    private static final int STEPS = 4;

    /** The scale ends at this multiple of the highest median, so that one outlier does not flatten all lines. */
    private static final int MAX_MEDIANS = 4;

    private TimePlot() {}

    /** Returns the plot of all figures as SVG. */
    public static String of(List<TrialRow> runs) {
        return of(runs, names(runs));
    }

    /** Returns the names of the figures that were measured over time. */
    public static List<String> names(List<TrialRow> runs) {
        return runs.stream()
                .flatMap(run -> series(run).stream())
                .flatMap(minute -> minute.keySet().stream())
                .distinct()
                .toList();
    }

    private static List<Map<String, Double>> series(TrialRow run) {
        return run.minutes().isEmpty() ? run.periods() : run.minutes();
    }

    /** Returns the plot of some figures as SVG. */
    public static String of(List<TrialRow> runs, List<String> names) {
        Svg svg = new Svg(WIDTH, PANEL * names.size(), "Figures over time").standalone();
        for (int i = 0; i < names.size(); i++) {
            panel(svg, names.get(i), PANEL * (i + 1.0) - 26, runs);
        }
        return svg.end();
    }

    private static void panel(Svg svg, String name, double bottom, List<TrialRow> runs) {
        int minutes = 1;
        double highest = 1;
        double median = 0;
        for (TrialRow run : runs) {
            double[] values = series(run).stream()
                    .mapToDouble(minute -> minute.getOrDefault(name, 0.0))
                    .sorted()
                    .toArray();
            if (values.length > 0) {
                minutes = Math.max(minutes, values.length);
                highest = Math.max(highest, values[values.length - 1]);
                median = Math.max(median, values[values.length / 2]);
            }
        }
        double max = median == 0 ? highest : Math.min(highest, MAX_MEDIANS * median);
        double unit = Math.pow(10, Math.floor(Math.log10(Math.max(1, max / STEPS))));
        double top = Math.ceil(max / STEPS / unit) * unit * STEPS;
        double minuteWidth = (RIGHT - LEFT) / minutes;
        svg.text(LEFT, bottom - HEIGHT - 12, "start", name + (highest > top ? " (peaks are cut off)" : ""));
        for (int step = 0; step <= STEPS; step++) {
            double y = bottom - HEIGHT * step / STEPS;
            svg.line(LEFT, y, RIGHT, y);
            svg.text(LEFT - 5, y + 4, "end", String.format(Locale.ROOT, "%,.0f", top * step / STEPS));
        }
        boolean hasPeriods = runs.stream().anyMatch(run -> !run.periods().isEmpty());
        for (int minute = 0; minute <= minutes; minute += Math.ceilDiv(minutes, 6)) {
            svg.text(
                    LEFT + minuteWidth * minute,
                    bottom + 16,
                    "middle",
                    hasPeriods ? "period " + minute : minute + " min");
        }
        List<String> servers = runs.stream().map(TrialRow::server).distinct().toList();
        for (int i = 0; i < servers.size(); i++) {
            double y = bottom - HEIGHT + 18.0 * i;
            svg.rectangle(RIGHT + 12, y, 16, 3, Palette.other(i)).text(RIGHT + 34, y + 6, "start", servers.get(i));
        }
        for (TrialRow run : runs) {
            List<String> points = new ArrayList<>();
            for (int i = 0; i < series(run).size(); i++) {
                Double value = series(run).get(i).get(name);
                if (value != null) {
                    double x = LEFT + minuteWidth * (i + 1);
                    points.add(String.format(Locale.ROOT, "%.1f,%.1f", x, bottom - HEIGHT * Math.min(1, value / top)));
                }
            }
            svg.path(String.join(" ", points), Palette.other(servers.indexOf(run.server())));
        }
    }
}
