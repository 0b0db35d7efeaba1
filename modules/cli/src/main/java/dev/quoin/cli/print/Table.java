package dev.quoin.cli.print;

import java.util.ArrayList;
import java.util.List;

/** Draws tables in the style of etcd's tools, with centered titles and right-aligned values. */
public final class Table {
    private final int[] widths;
    private final StringBuilder text = new StringBuilder();

    private Table(List<String> titles, List<List<String>> rows) {
        widths = new int[titles.size()];
        for (int i = 0; i < widths.length; i++) {
            int column = i;
            widths[i] = Math.max(
                    width(titles.get(i)),
                    rows.stream().mapToInt(row -> width(row.get(column))).max().orElse(0));
        }
    }

    /** Returns a formatted table. Each row must have one value per title. */
    public static String of(List<String> titles, List<List<String>> rows) {
        Table table = new Table(titles, rows);
        table.rule("┌┬┐");
        table.line(titles, 2);
        if (!rows.isEmpty()) {
            table.rule("├┼┤");
        }
        rows.forEach(row -> table.line(row, 1));
        table.rule("└┴┘");
        return table.text.toString();
    }

    /**
     * Appends a row.
     *
     * @param part the divisor for the left padding: 1 aligns values to the right, 2 centers them
     */
    private void line(List<String> values, int part) {
        List<String> cells = new ArrayList<>();
        for (int i = 0; i < widths.length; i++) {
            int space = widths[i] - width(values.get(i));
            cells.add(" ".repeat(space / part) + values.get(i) + " ".repeat(space - space / part));
        }
        text.append("│ ").append(String.join(" │ ", cells)).append(" │\n");
    }

    private void rule(String corners) {
        for (int i = 0; i < widths.length; i++) {
            text.append(corners.charAt(i == 0 ? 0 : 1)).append("─".repeat(widths[i] + 2));
        }
        text.append(corners.charAt(2)).append('\n');
    }

    private static int width(String value) {
        return value.codePointCount(0, value.length());
    }
}
