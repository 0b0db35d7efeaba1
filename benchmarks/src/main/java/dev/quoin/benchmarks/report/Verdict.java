package dev.quoin.benchmarks.report;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** States where each server is better or worse than the baseline, and where the rounds show no difference. */
final class Verdict {
    static final String NOISE = "within noise";
    static final String RULE = "A difference counts only if every round shows more than 3% in the same direction.";
    static final List<Metric> METRICS = List.of(Metric.RATE, Metric.P99, Metric.SERVER_CPU);

    private static final double MIN_RATIO = 1.03;
    static final String BETTER = "better";
    static final String WORSE = "worse";
    private static final String UNDECIDED = "undecided";

    private final Report report;
    private final Summary summary;

    Verdict(Report report) {
        this.report = report;
        summary = new Summary(report);
    }

    static boolean isNoise(Median ratio) {
        return ratio.min() <= MIN_RATIO && ratio.max() >= 1 / MIN_RATIO;
    }

    /** Returns one sentence for each server that has a figure in common with the baseline. */
    List<String> sentences() {
        List<String> sentences = new ArrayList<>();
        for (String server : summary.servers()) {
            List<String> outcomes = summary.titles().stream()
                    .flatMap(title -> METRICS.stream()
                            .flatMap(
                                    metric -> summary
                                            .ratio(title, server, metric)
                                            .map(ratio -> outcome(title, server, metric, ratio))
                                            .stream()))
                    .toList();
            if (!outcomes.isEmpty()) {
                sentences.add(Stream.of(BETTER, WORSE, NOISE, UNDECIDED)
                        .filter(outcomes::contains)
                        .map(outcome -> outcome + " in " + Collections.frequency(outcomes, outcome))
                        .collect(Collectors.joining(
                                ", ",
                                server + " against " + report.baseline() + ": ",
                                " of " + outcomes.size() + " figures.")));
            }
        }
        return sentences;
    }

    /** Returns the outcome of each figure, with its median ratio and the range of the rounds. */
    Grid table() {
        List<String> header = new ArrayList<>(List.of("server and workload"));
        METRICS.forEach(metric -> header.add(metric.title()));
        List<List<String>> rows = new ArrayList<>();
        for (String server : summary.servers()) {
            for (String title : summary.titles()) {
                List<String> cells = METRICS.stream()
                        .map(metric -> summary.ratio(title, server, metric)
                                .map(ratio -> outcome(title, server, metric, ratio) + ": "
                                        + range(ratio, summary.rounds(title, server)))
                                .orElse(""))
                        .toList();
                if (!cells.stream().allMatch(String::isEmpty)) {
                    rows.add(Stream.concat(Stream.of(server + ": " + title), cells.stream())
                            .toList());
                }
            }
        }
        return new Grid("ratios to " + report.baseline() + ": median (lowest to highest round)", header, rows);
    }

    private String outcome(String title, String server, Metric metric, Median ratio) {
        if (summary.rounds(title, server) < 2
                || summary.errors(title, server) + summary.errors(title, report.baseline()) > 0) {
            return UNDECIDED;
        }
        if (isNoise(ratio)) {
            return NOISE;
        }
        return (ratio.value() > 1) == metric.isHigherBetter() ? BETTER : WORSE;
    }

    private static String range(Median ratio, int rounds) {
        return rounds == 1
                ? Caveats.ratio(String.format(Locale.ROOT, "%.2f", ratio.value()), rounds)
                : String.format(Locale.ROOT, "%.2f (%.2f to %.2f)", ratio.value(), ratio.min(), ratio.max());
    }
}
