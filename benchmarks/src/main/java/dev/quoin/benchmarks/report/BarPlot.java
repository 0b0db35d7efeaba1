package dev.quoin.benchmarks.report;

import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** Plots one metric for several servers: a bar for the median and a dot for each round. */
final class BarPlot {
    private static final int WIDTH = 360;
    private static final int LEFT = 90;
    private static final int RIGHT = 70;
    private static final int TOP = 26;
    private static final int STEP = 26;
    private static final int BAR = 18;

    /** One server's values, one per round. Never empty. */
    record Bar(String server, List<Double> values) {}

    private BarPlot() {}

    static String of(String title, String format, List<Bar> bars, Palette palette) {
        double max = bars.stream()
                .map(Bar::values)
                .flatMap(Collection::stream)
                .mapToDouble(Double::doubleValue)
                .max()
                .orElse(0);
        double scale = max > 0 ? (WIDTH - LEFT - RIGHT) / max : 0;
        Svg svg = new Svg(WIDTH, TOP + STEP * bars.size() + 6, title).text(0, 14, "start", title);
        for (int i = 0; i < bars.size(); i++) {
            Bar bar = bars.get(i);
            double y = TOP + (double) STEP * i;
            double median = Median.of(bar.values).value();
            svg.text(LEFT - 6.0, y + 13, "end", bar.server)
                    .rectangle(LEFT, y, median * scale, BAR, palette.of(bar.server));
            bar.values.forEach(value -> svg.dot(LEFT + value * scale, y + BAR / 2.0));
            double end = Median.of(bar.values).max() * scale;
            svg.text(LEFT + end + 8, y + 13, "start", String.format(Locale.ROOT, format, median));
        }
        return svg.end();
    }
}
