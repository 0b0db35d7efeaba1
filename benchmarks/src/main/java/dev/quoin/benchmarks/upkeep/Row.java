package dev.quoin.benchmarks.upkeep;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** The measured operations, in the order in which they run. */
public enum Row {
    WRITE,
    LIST,
    PAST_LIST,
    WATCH,
    HASH,
    SNAPSHOT,
    RESTORE,
    JOIN,
    START,
    BUSY_SNAPSHOT,
    BUSY_JOIN,
    COMPACTION;

    /** Returns the name on the command line and in reports. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the named rows and the rows that they depend on. */
    public static Set<Row> select(List<String> names) {
        Set<Row> rows = EnumSet.of(WRITE);
        for (String name : names) {
            switch (name) {
                case "idle" -> rows.addAll(EnumSet.range(WRITE, START));
                case "busy" -> rows.addAll(EnumSet.range(BUSY_SNAPSHOT, COMPACTION));
                default ->
                    rows.add(Stream.of(values())
                            .filter(row -> row.label().equals(name))
                            .findFirst()
                            .orElseThrow(() ->
                                    new IllegalArgumentException("--rows names no row: " + name + "; see --help")));
            }
        }
        if (rows.contains(RESTORE)) {
            rows.add(SNAPSHOT);
        }
        return rows;
    }
}
