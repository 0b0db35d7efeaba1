package dev.quoin.benchmarks.report;

import java.util.List;

/**
 * A table, independent of the output format. The first column holds text and the others hold numbers.
 *
 * @param rows the rows, each as long as the header
 */
record Grid(String title, List<String> header, List<List<String>> rows) {
    /** The width of a column, in characters. */
    int width(int column) {
        int width = header.get(column).length();
        for (List<String> row : rows) {
            width = Math.max(width, row.get(column).length());
        }
        return width;
    }
}
