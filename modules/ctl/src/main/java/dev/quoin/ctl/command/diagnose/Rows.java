package dev.quoin.ctl.command.diagnose;

import static dev.quoin.ctl.command.cost.Display.number;

import com.google.protobuf.ByteString;
import dev.quoin.cli.text.HumanBytes;
import dev.quoin.ctl.command.cost.Display;
import dev.quoin.ctl.text.Bytes;
import dev.quoin.protocol.cost.CostRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/**
 * Some rows of one minute.
 *
 * @param seconds the divisor for rates
 */
record Rows(List<CostRow> list, double seconds) {
    /** A prefix, a user or an address is named if it has this share. */
    static final double MAIN_SHARE = 0.7;

    Rows where(Predicate<CostRow> test) {
        return new Rows(list.stream().filter(test).toList(), seconds);
    }

    boolean isEmpty() {
        return list.isEmpty();
    }

    double sum(ToDoubleFunction<CostRow> measure) {
        return list.stream().mapToDouble(measure).sum();
    }

    double perSecond(ToDoubleFunction<CostRow> measure) {
        return sum(measure) / seconds;
    }

    double perCall(ToDoubleFunction<CostRow> measure) {
        return sum(measure) / Math.max(1, sum(CostRow::getCalls));
    }

    /** Returns the estimated share of one CPU. */
    double work() {
        return perSecond(Work::seconds);
    }

    <K> Map<K, Rows> groupBy(Function<CostRow, K> column) {
        Map<K, Rows> groups = new LinkedHashMap<>();
        for (CostRow row : list) {
            groups.computeIfAbsent(column.apply(row), _ -> new Rows(new ArrayList<>(), seconds))
                    .list
                    .add(row);
        }
        return groups;
    }

    /** Returns the group with the largest sum, or no rows if there are none. */
    Rows heaviest(Function<CostRow, ?> column, ToDoubleFunction<CostRow> measure) {
        return groupBy(column).values().stream()
                .max(Comparator.comparingDouble(group -> group.sum(measure)))
                .orElse(this);
    }

    /** Returns the value of a column that has most of a measure, or an empty string. */
    String main(Function<CostRow, String> column, ToDoubleFunction<CostRow> measure) {
        Rows group = heaviest(column, measure);
        String value = group.isEmpty() ? "" : column.apply(group.list.getFirst());
        return group.sum(measure) < MAIN_SHARE * sum(measure) || value.equals(Display.OTHERS) ? "" : value;
    }

    /** Returns the longest prefix that has most of a measure, or an empty one. */
    ByteString mainPrefix(ToDoubleFunction<CostRow> measure) {
        Map<String, Double> below = new HashMap<>();
        for (CostRow row : list) {
            String raw = Bytes.raw(row.getPrefix());
            for (int slash = raw.indexOf('/', 1); slash >= 0; slash = raw.indexOf('/', slash + 1)) {
                below.merge(raw.substring(0, slash + 1), measure.applyAsDouble(row), Double::sum);
            }
        }
        double needed = MAIN_SHARE * sum(measure);
        return Bytes.of(below.entrySet().stream()
                .filter(candidate -> candidate.getValue() >= needed)
                .map(Map.Entry::getKey)
                .max(Comparator.comparingInt(String::length))
                .orElse(""));
    }

    /** Returns the rows whose calls may have touched a prefix. */
    Rows overlapping(ByteString prefix) {
        return where(row -> row.getPrefix().startsWith(prefix) || prefix.startsWith(row.getPrefix()));
    }

    /** Returns the rate, the method and the notable amounts of the calls, which must have one method. */
    String describe() {
        String method = Display.text(list.getFirst().getMethod());
        List<String> amounts = new ArrayList<>();
        if (perCall(CostRow::getExaminedKeys) >= 10) {
            amounts.add("examined " + number(Math.rint(perCall(CostRow::getExaminedKeys))) + " keys each");
        }
        if (sum(CostRow::getWrittenBytes) > 0) {
            amounts.add("wrote " + bytes(perSecond(CostRow::getWrittenBytes)) + "/s ("
                    + bytes(perCall(CostRow::getWrittenBytes)) + " each)");
        }
        if (sum(CostRow::getDeletedKeys) > 0) {
            amounts.add("deleted " + number(perSecond(CostRow::getDeletedKeys)) + " keys/s");
        }
        if (method.equals("Watch")) {
            return number(sum(CostRow::getWatches)) + " watches and " + number(perSecond(CostRow::getCalls))
                    + " watch requests/s received " + bytes(perSecond(CostRow::getResponseBytes)) + "/s";
        }
        amounts.add("returned " + bytes(perSecond(CostRow::getResponseBytes)) + "/s");
        return number(perSecond(CostRow::getCalls)) + " " + method + " calls/s " + String.join(", ", amounts)
                + ", and took " + Display.millis(perCall(CostRow::getTimeNanos) / 1e6) + " on average";
    }

    static String bytes(double bytes) {
        return HumanBytes.format(Math.round(bytes));
    }

    /** Returns " under PREFIX", or an empty string for an empty prefix. */
    static String under(ByteString prefix) {
        return prefix.isEmpty() ? "" : " under " + Display.text(prefix);
    }
}
