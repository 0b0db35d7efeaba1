package dev.quoin.tests.scale.benchmark;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** Formats the results of turns. */
final class Report {
    private static final MathContext PRECISION = new MathContext(3);

    private Report() {}

    /** Returns one line for each figure of a turn. */
    static String turn(Turn.Result result) {
        StringBuilder text = new StringBuilder();
        result.figures().forEach((name, value) -> text.append("  %-48s %8s\n".formatted(name, number(value))));
        if (!result.firstFailure().isEmpty()) {
            text.append("  first failure: ").append(result.firstFailure()).append('\n');
        }
        return text.toString();
    }

    /**
     * Returns a Markdown table with one row for each figure.
     *
     * @param labels the stores; the first is the baseline
     * @param results one result for each store and round, ordered by round
     */
    static String table(List<String> labels, List<Turn.Result> results) {
        String baseline = labels.getFirst();
        List<String> others = labels.subList(1, labels.size());
        List<String> header = new ArrayList<>(List.of("figure"));
        header.addAll(labels);
        others.forEach(label -> header.add(label + " / " + baseline));
        StringBuilder text = new StringBuilder(row(header));
        text.append("|---|").append("---:|".repeat(header.size() - 1)).append('\n');
        for (String figure : results.getFirst().figures().keySet()) {
            List<String> cells = new ArrayList<>(List.of(figure));
            labels.forEach(label -> cells.add(summary(values(results, label, figure))));
            others.forEach(
                    label -> cells.add(ratio(values(results, label, figure), values(results, baseline, figure))));
            text.append(row(cells));
        }
        int rounds = results.size() / labels.size();
        String note = rounds == 1
                ? "One round does not show the noise."
                : "Median of " + rounds + " rounds (lowest to highest). Ratios are computed within each round.";
        return text + "\n" + note + "\n";
    }

    private static List<Double> values(List<Turn.Result> results, String label, String figure) {
        return results.stream()
                .filter(result -> result.store().equals(label))
                .map(result -> Objects.requireNonNull(result.figures().get(figure)))
                .toList();
    }

    private static String ratio(List<Double> values, List<Double> baseline) {
        if (baseline.contains(0.0)) {
            return "n/a";
        }
        List<Double> ratios = IntStream.range(0, values.size())
                .mapToObj(round -> values.get(round) / baseline.get(round))
                .toList();
        boolean withinNoise = ratios.size() > 1 && Collections.min(ratios) <= 1 && Collections.max(ratios) >= 1;
        return summary(ratios) + (withinNoise ? ", within noise" : "");
    }

    private static String summary(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        int size = sorted.size();
        String median = number((sorted.get((size - 1) / 2) + sorted.get(size / 2)) / 2);
        return size == 1 ? median : median + " (" + number(sorted.getFirst()) + " to " + number(sorted.getLast()) + ")";
    }

    /** Rounds to 3 significant digits, but keeps all digits before the decimal point. */
    private static String number(double value) {
        if (!Double.isFinite(value)) {
            return "n/a";
        }
        return value >= 100
                ? Long.toString(Math.round(value))
                : new BigDecimal(value, PRECISION).stripTrailingZeros().toPlainString();
    }

    private static String row(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}
