package dev.quoin.ctl.command.cost;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.cost.CostListRequest.Grouping;
import dev.quoin.protocol.cost.CostMinute;
import dev.quoin.protocol.cost.CostRow;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** The rates of all members in one period, merged and ordered with the heaviest row first. */
public final class CostRanking {
    private static final List<Column> COLUMNS = List.of(Column.values());

    /**
     * The settings of a ranking.
     *
     * @param sort the column to order by, or null to order by a row's largest share of any column
     * @param onlyWrites true to count only puts, deletions and transactions that write. Without {@code sort}, the row
     *     with the most bytes is then first, and the others follow by their larger share of the bytes or the calls.
     */
    public record Options(Grouping by, @Nullable Column sort, int limit, boolean onlyWrites) {
        /** Returns the grouping to request from the members. Selecting writes needs the method of each row. */
        public Grouping requested() {
            return onlyWrites ? Grouping.ALL : by;
        }
    }

    private final Options options;
    private final List<Grouping> nameColumns;
    private final Map<List<ByteString>, double[]> rows = new HashMap<>();
    private long fromMillis = Long.MAX_VALUE;
    private long toMillis;

    public CostRanking(Options options) {
        this.options = options;
        this.nameColumns = options.by == Grouping.ALL
                ? List.of(Grouping.USER, Grouping.CLIENT, Grouping.METHOD, Grouping.PREFIX)
                : List.of(options.by);
    }

    /**
     * Adds consecutive minutes of one member.
     *
     * @param shown an earlier state of the first minute, which is left out, or null
     */
    public void add(List<CostMinute> minutes, @Nullable CostMinute shown) {
        if (minutes.isEmpty()) {
            return;
        }
        long shownMillis = shown == null ? 0 : shown.getDurationMillis();
        long millis = minutes.stream().mapToLong(CostMinute::getDurationMillis).sum() - shownMillis;
        double perSecond = 1000.0 / Math.max(1, millis);
        CostMinute last = minutes.getLast();
        minutes.forEach(minute -> add(minute, false, perSecond));
        if (shown != null) {
            add(shown, false, -perSecond);
        }
        add(last, true, 1);
        fromMillis = Math.min(fromMillis, minutes.getFirst().getStartMillis() + shownMillis);
        toMillis = Math.max(toMillis, last.getStartMillis() + last.getDurationMillis());
    }

    private void add(CostMinute minute, boolean gauges, double factor) {
        for (CostRow row : minute.getRowsList()) {
            if (options.onlyWrites && !isWrite(row)) {
                continue;
            }
            double[] values = rows.computeIfAbsent(
                    nameColumns.stream().map(column -> name(column, row)).toList(), _ -> new double[COLUMNS.size()]);
            for (Column column : COLUMNS) {
                values[column.ordinal()] += column.isGauge() == gauges ? column.of(row) * factor : 0;
            }
        }
    }

    private static boolean isWrite(CostRow row) {
        return switch (row.getMethod()) {
            case "Put", "DeleteRange" -> true;
            case "Txn" -> row.getWrittenBytes() > 0 || row.getDeletedKeys() > 0 || row.getErrors() > 0;
            default -> false;
        };
    }

    private static ByteString name(Grouping column, CostRow row) {
        return switch (column) {
            case USER -> row.getUserBytes();
            case CLIENT -> row.getClientBytes();
            case METHOD -> row.getMethodBytes();
            default -> row.getPrefix();
        };
    }

    /** Returns true if no member has data for the period. */
    public boolean isEmpty() {
        return toMillis == 0;
    }

    private List<Map.Entry<List<ByteString>, double[]>> ranked() {
        double[] totals = new double[COLUMNS.size()];
        for (double[] values : rows.values()) {
            // A difference is negative if the member has merged the row into another one meanwhile.
            Arrays.setAll(values, i -> values[i] < 1e-9 ? 0 : values[i]);
            Arrays.setAll(totals, i -> totals[i] + values[i]);
        }
        ToDoubleFunction<double[]> weight = weight(totals);
        return rows.entrySet().stream()
                .filter(row -> Arrays.stream(row.getValue()).anyMatch(value -> value > 0))
                .sorted(Comparator.comparingDouble(
                                (Map.Entry<List<ByteString>, double[]> row) -> -weight.applyAsDouble(row.getValue()))
                        .thenComparing(row -> texts(row.getKey()).toString()))
                .limit(options.limit)
                .toList();
    }

    private ToDoubleFunction<double[]> weight(double[] totals) {
        Column sort = options.sort;
        if (sort != null) {
            return values -> values[sort.ordinal()];
        }
        if (!options.onlyWrites) {
            return values -> COLUMNS.stream()
                    .mapToDouble(column ->
                            values[column.ordinal()] / Math.max(totals[column.ordinal()], column.notableTotal))
                    .max()
                    .orElse(0);
        }
        int bytes = Column.RECEIVED.ordinal();
        int calls = Column.CALLS.ordinal();
        double mostBytes =
                rows.values().stream().mapToDouble(row -> row[bytes]).max().orElse(0);
        return values -> values[bytes] >= mostBytes
                ? Double.POSITIVE_INFINITY
                : Math.max(values[bytes] / totals[bytes], values[calls] / Math.max(totals[calls], Double.MIN_NORMAL));
    }

    private static List<String> texts(List<ByteString> names) {
        return names.stream().map(Display::text).toList();
    }

    /** Returns the period and the table. */
    public List<String> lines() {
        if (isEmpty()) {
            return List.of();
        }
        List<List<String>> cells = new ArrayList<>();
        List<String> titles =
                new ArrayList<>(nameColumns.stream().map(Grouping::name).toList());
        COLUMNS.forEach(column -> titles.add(column.title));
        cells.add(titles);
        for (Map.Entry<List<ByteString>, double[]> row : ranked()) {
            List<String> line = new ArrayList<>();
            texts(row.getKey()).forEach(name -> line.add(name.isEmpty() ? "(none)" : name));
            COLUMNS.forEach(column -> line.add(column.format(row.getValue()[column.ordinal()])));
            cells.add(line);
        }
        List<String> lines = new ArrayList<>();
        lines.add("costs from " + Times.second(fromMillis) + " to " + Times.second(toMillis) + " UTC");
        int[] widths = new int[titles.size()];
        cells.forEach(line ->
                Arrays.setAll(widths, i -> Math.max(widths[i], line.get(i).length())));
        cells.forEach(line -> lines.add(align(line, widths)));
        return List.copyOf(lines);
    }

    private String align(List<String> cells, int[] widths) {
        List<String> padded = new ArrayList<>();
        for (int i = 0; i < cells.size(); i++) {
            String padding = " ".repeat(widths[i] - cells.get(i).length());
            padded.add(i < nameColumns.size() ? cells.get(i) + padding : padding + cells.get(i));
        }
        return String.join("  ", padded);
    }

    /** Returns the period and the rows, for JSON. */
    public Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        if (!isEmpty()) {
            fields.put("from", Times.rfc3339(fromMillis));
            fields.put("to", Times.rfc3339(toMillis));
        }
        fields.put("rows", ranked().stream().map(this::fields).toList());
        return fields;
    }

    private Map<String, Object> fields(Map.Entry<List<ByteString>, double[]> row) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < nameColumns.size(); i++) {
            ByteString name = row.getKey().get(i);
            fields.put(nameColumns.get(i).name().toLowerCase(Locale.ROOT), name.toStringUtf8());
            if (nameColumns.get(i) == Grouping.PREFIX) {
                // A JSON string cannot hold the bytes that are not valid UTF-8.
                fields.put("prefix_base64", Base64.getEncoder().encodeToString(name.toByteArray()));
            }
        }
        COLUMNS.forEach(column -> fields.put(column.jsonName, Math.rint(row.getValue()[column.ordinal()] * 1e4) / 1e4));
        return fields;
    }
}
