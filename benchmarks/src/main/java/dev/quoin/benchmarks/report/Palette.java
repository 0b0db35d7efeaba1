package dev.quoin.benchmarks.report;

import java.util.List;

/** Assigns each server the same color in every plot, from the colorblind-safe palette of Okabe and Ito. */
final class Palette {
    /** The background color for the part of a plot where results are better than the baseline. */
    static final String BETTER = "#009e7318";

    static final String BASELINE = "#8a8f98";
    private static final List<String> OTHERS =
            List.of("#0072b2", "#e69f00", "#009e73", "#cc79a7", "#d55e00", "#56b4e9", "#b8a800");

    private final List<String> others;
    private final String baseline;

    Palette(Report report) {
        baseline = report.baseline();
        others = report.servers().stream()
                .map(ServerInfo::label)
                .filter(label -> !label.equals(baseline))
                .toList();
    }

    String of(String server) {
        return server.equals(baseline) ? BASELINE : other(others.indexOf(server));
    }

    static String other(int place) {
        return OTHERS.get(place % OTHERS.size());
    }
}
