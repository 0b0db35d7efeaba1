package dev.quoin.tests.scale.soak;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.DoubleStream;

/** Draws one panel per resource and one line per member. The colors suit both light and dark backgrounds. */
final class Plot {
    private static final String GRAY = "#768390";
    private static final List<String> COLORS = List.of("#2f81f7", "#d9730d", "#1a9e77");
    private static final int WIDTH = 800;
    private static final int LEFT = 50;
    private static final int RIGHT = WIDTH - 20;
    private static final int TOP = 40;
    private static final int PANEL_HEIGHT = 96;
    private static final int PANEL_PITCH = 146;

    private final StringBuilder svg = new StringBuilder();
    private final List<Sample> samples;
    private final Map<String, List<Sample>> members;
    private final Duration warmUp;
    private final long seconds;

    private Plot(List<Sample> samples, Duration warmUp) {
        this.samples = samples;
        this.members = Sample.byMember(samples);
        this.warmUp = warmUp;
        this.seconds = Math.max(1, samples.getLast().second());
    }

    static String svg(List<Sample> samples, Duration warmUp) {
        return new Plot(samples, warmUp).draw();
    }

    private String draw() {
        int height = TOP + Resource.values().length * PANEL_PITCH - 20;
        add("<svg xmlns='http://www.w3.org/2000/svg' width='%d' height='%d'", WIDTH, height);
        add(" viewBox='0 0 %d %d' font-family='sans-serif' font-size='13' fill='%s'>", WIDTH, height, GRAY);
        add("<title>Resource use of each member during the soak test</title>");
        add("<text x='%d' y='%d' text-anchor='end'>shaded: warm-up", RIGHT, TOP - 10);
        int index = 0;
        for (String member : members.keySet()) {
            add("<tspan dx='12' font-weight='bold' fill='%s'>&#8212; %s</tspan>", color(index++), member);
        }
        add("</text>");
        for (Resource resource : Resource.values()) {
            panel(resource, TOP + resource.ordinal() * PANEL_PITCH);
        }
        add("</svg>");
        return svg.toString();
    }

    private void panel(Resource resource, int top) {
        int bottom = top + PANEL_HEIGHT;
        double max = samples.stream().mapToDouble(s -> s.value(resource)).max().orElseThrow();
        double step = roundUp(max / 4);
        int steps = (int) (max / step) + 1;
        add("<text x='%d' y='%d' font-weight='bold'>%s</text>", LEFT, top - 10, resource.title);
        double shaded = x(Math.min(seconds, warmUp.toSeconds())) - LEFT;
        add("<rect x='%d' y='%d' width='%.1f' height='%d' opacity='0.15'/>", LEFT, top, shaded, PANEL_HEIGHT);
        for (int i = 0; i <= steps; i++) {
            double y = bottom - (double) PANEL_HEIGHT * i / steps;
            add("<path d='M%d %.1fH%d' stroke='%s' opacity='0.35'/>", LEFT, y, RIGHT, GRAY);
            String label = BigDecimal.valueOf(i * step).stripTrailingZeros().toPlainString();
            add("<text x='%d' y='%.1f' text-anchor='end'>%s</text>", LEFT - 6, y + 4, label);
        }
        timeAxis(bottom + 17);
        int index = 0;
        for (List<Sample> series : members.values()) {
            StringBuilder points = new StringBuilder();
            for (Sample sample : series) {
                double y = bottom - PANEL_HEIGHT * sample.value(resource) / (steps * step);
                points.append(String.format(Locale.ROOT, " %.1f,%.1f", x(sample.second()), y));
            }
            add("<polyline fill='none' stroke='%s' stroke-width='1.5' points='%s'/>", color(index++), points);
        }
    }

    private void timeAxis(int y) {
        int unit = seconds < 600 ? 1 : 60;
        long step = (long) roundUp(seconds / 8.0 / unit);
        for (long tick = 0; tick * unit <= seconds; tick += step) {
            String label = tick + (unit == 1 ? " s" : " min");
            add("<text x='%.1f' y='%d' text-anchor='middle'>%s</text>", x(tick * unit) - 4, y, label);
        }
    }

    private double x(long second) {
        return LEFT + (double) (RIGHT - LEFT) * second / seconds;
    }

    /** Rounds up to 1, 2 or 5 times a power of ten, and to at least 1. */
    private static double roundUp(double value) {
        double power = Math.pow(10, Math.floor(Math.log10(Math.max(1, value))));
        return DoubleStream.of(power, 2 * power, 5 * power)
                .filter(candidate -> candidate >= value)
                .findFirst()
                .orElse(10 * power);
    }

    private static String color(int index) {
        return COLORS.get(index % COLORS.size());
    }

    @SuppressWarnings("AnnotateFormatMethod") // The annotation's library is not a dependency of this module.
    private void add(String format, Object... arguments) {
        svg.append(String.format(Locale.ROOT, format, arguments)).append('\n');
    }
}
