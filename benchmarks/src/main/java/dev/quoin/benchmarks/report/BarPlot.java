package dev.quoin.benchmarks.report;

import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** Plots one metric for several servers: a bar for the median and a dot for each round. */
final class BarPlot {
    private static final int BAR_WIDTH = 200;
    private static final int NUMBER_WIDTH = 70;
    private static final int CHARACTER_WIDTH = 8;
    private static final int RIGHT = 10;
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
        double scale = max > 0 ? BAR_WIDTH / max : 0;
        int left = NUMBER_WIDTH
                + CHARACTER_WIDTH
                        * bars.stream()
                                .mapToInt(bar -> bar.server.length())
                                .max()
                                .orElse(0);
        Svg svg = new Svg(left + BAR_WIDTH + RIGHT, TOP + STEP * bars.size() + 6, title).text(0, 14, "start", title);
        for (int i = 0; i < bars.size(); i++) {
            Bar bar = bars.get(i);
            double y = TOP + (double) STEP * i;
            double median = Median.of(bar.values).value();
            // The number stands before the bar, because beside a dot it would read as the value of that round.
            svg.text(0, y + 13, "start", bar.server)
                    .text(left - 6.0, y + 13, "end", String.format(Locale.ROOT, format, median))
                    .rectangle(left, y, median * scale, BAR, palette.of(bar.server));
            bar.values.forEach(value -> svg.dot(left + value * scale, y + BAR / 2.0));
        }
        return svg.end();
    }
}
