package dev.quoin.benchmarks.report;

import java.util.ArrayList;
import java.util.List;

/** Formats the results of {@code bench upkeep}, whose figures are named {@code ROW: MEASURE}. */
public final class UpkeepTables {
    /** The main measure. */
    public static final String TIME = "time, s";

    /** The text between a row and a measure. */
    public static final String SEPARATOR = ": ";

    /** The measures that get a table of their own. */
    private static final List<String> MEASURES =
            List.of(TIME, "server CPU, s", "peak resident memory, MiB", "disk use, MiB", "disk writes, MiB");

    private UpkeepTables() {}

    /** Returns the tables, followed by the errors and warnings. */
    public static String text(ClusterReport report) {
        Grid all = report.comparison();
        List<List<String>> others = new ArrayList<>(all.rows());
        List<Grid> tables = new ArrayList<>();
        for (String measure : MEASURES) {
            List<List<String>> rows = new ArrayList<>();
            for (List<String> row : all.rows()) {
                if (row.getFirst().endsWith(SEPARATOR + measure)) {
                    others.remove(row);
                    rows.add(new ArrayList<>(row));
                    rows.getLast().set(0, row.getFirst().replace(SEPARATOR + measure, ""));
                }
            }
            tables.add(new Grid(measure + ": median (lowest to highest round); lower is better", all.header(), rows));
        }
        tables.add(new Grid("other figures", all.header(), others));
        return report.text(tables);
    }
}
