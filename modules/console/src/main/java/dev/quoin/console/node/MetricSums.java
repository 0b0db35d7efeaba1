package dev.quoin.console.node;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Sums metrics from the text format of {@code /metrics}. */
final class MetricSums {
    private static final String BOUND = "le=\"";

    private MetricSums() {}

    /**
     * Sums all series of each metric. Each histogram bucket has its own sum. In the result, a bucket's key consists of
     * the metric name, a space and the bucket's upper bound.
     *
     * @param names the metrics to include
     */
    static Map<String, Double> sums(byte[] text, Set<String> names) {
        Map<String, Double> sums = new HashMap<>();
        new String(text, StandardCharsets.UTF_8).lines().forEach(line -> {
            int labels = line.indexOf('{');
            int value = line.lastIndexOf(' ');
            String name = line.substring(0, labels < 0 ? Math.max(value, 0) : labels);
            if (names.contains(name)) {
                sums.merge(name + bound(line), number(line.substring(value + 1)), Double::sum);
            }
        });
        return sums;
    }

    private static String bound(String line) {
        int from = line.indexOf(BOUND);
        return from < 0 ? "" : " " + line.substring(from + BOUND.length(), line.indexOf('"', from + BOUND.length()));
    }

    private static double number(String text) {
        try {
            return Double.parseDouble(text);
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
