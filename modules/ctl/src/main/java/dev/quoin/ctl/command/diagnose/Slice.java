package dev.quoin.ctl.command.diagnose;

import dev.quoin.protocol.cost.CostMinute;
import dev.quoin.protocol.cost.CostRow;
import java.util.List;
import java.util.Map;

/**
 * One minute of the whole cluster.
 *
 * @param members the minute of each member that has it, by member name
 */
record Slice(long startMillis, Map<String, CostMinute> members) {
    static final long MINUTE_MILLIS = 60_000;

    /** Keeps the first seconds of the current minute from looking like a flood. */
    private static final double MIN_SECONDS = 10;

    List<CostRow> rows() {
        return members.values().stream()
                .flatMap(minute -> minute.getRowsList().stream())
                .toList();
    }

    /** Returns the divisor for rates. */
    double seconds() {
        return members.values().stream().mapToDouble(Slice::seconds).max().orElse(MIN_SECONDS);
    }

    static double seconds(CostMinute minute) {
        return Math.max(MIN_SECONDS, minute.getDurationMillis() / 1e3);
    }
}
