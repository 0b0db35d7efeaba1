package dev.quoin.benchmarks.report;

import java.util.Locale;

/** Writes one SVG image. Lengths are in pixels, and the origin is at the upper left. */
final class Svg {
    private final StringBuilder out = new StringBuilder();

    Svg(int width, int height, String description) {
        add(
                "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" width=\"%d\" height=\"%d\" "
                        + "role=\"img\" aria-label=\"%s\">",
                width, height, width, height, escape(description));
    }

    /** Adds styles and a background, so that the image is readable as a standalone file. Call this first. */
    Svg standalone() {
        add("<style>.paper~text{font:12px sans-serif;fill:#222}.paper~.grid{stroke:#8884}</style>");
        add("<rect class=\"paper\" width=\"100%%\" height=\"100%%\" fill=\"#fff\"/>");
        return this;
    }

    /** Draws a circle, square or triangle, so that servers can be distinguished without color. */
    Svg mark(double x, double y, int kind, String color) {
        String outline = switch (kind % 3) {
            case 0 -> "m-5 0a5 5 0 1 0 10 0a5 5 0 1 0-10 0";
            case 1 -> "m-4-4h8v8h-8z";
            default -> "m0-5l5 9h-10z";
        };
        add("<path d=\"M%.1f %.1f%s\" fill=\"%s\"/>", x, y, outline, color);
        return this;
    }

    Svg rectangle(double x, double y, double width, double height, String color) {
        add(
                "<rect x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\" fill=\"%s\" rx=\"2\"/>",
                x, y, Math.max(0, width), height, color);
        return this;
    }

    Svg dot(double x, double y) {
        add("<circle class=\"round\" cx=\"%.1f\" cy=\"%.1f\" r=\"2.5\"/>", x, y);
        return this;
    }

    Svg line(double x1, double y1, double x2, double y2) {
        add("<line class=\"grid\" x1=\"%.1f\" y1=\"%.1f\" x2=\"%.1f\" y2=\"%.1f\"/>", x1, y1, x2, y2);
        return this;
    }

    /** Draws a line through points that are given as {@code x,y x,y}. */
    Svg path(String points, String color) {
        add("<polyline points=\"%s\" fill=\"none\" stroke=\"%s\" stroke-width=\"1.5\"/>", points, color);
        return this;
    }

    /**
     * Draws text at a point. {@code anchor} aligns the text with the point, and is {@code start}, {@code middle} or
     * {@code end}.
     */
    Svg text(double x, double y, String anchor, String content) {
        add("<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"%s\">%s</text>", x, y, anchor, escape(content));
        return this;
    }

    String end() {
        return out + "</svg>\n";
    }

    @SuppressWarnings("AnnotateFormatMethod") // this module does not depend on the annotation
    private void add(String format, Object... arguments) {
        out.append(String.format(Locale.ROOT, format, arguments)).append('\n');
    }

    static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
