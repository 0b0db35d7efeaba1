package dev.quoin.ctl.command.diagnose;

import dev.quoin.ctl.command.cost.Display;
import dev.quoin.ctl.command.cost.Times;
import dev.quoin.protocol.cost.CostRow;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The latency of short calls in each minute. It is the median of the rows' averages, so that a client that floods the
 * cluster counts no more than any other.
 */
final class Latencies {
    private static final double SLOW_MILLIS = 100;
    private static final double NOTICEABLE_FACTOR = 2;

    private final Map<Long, Double> millis = new TreeMap<>();
    private final double usualMillis;

    Latencies(Timeline timeline) {
        for (Slice slice : timeline.slices()) {
            List<CostRow> rows = slice.rows().stream().filter(Load::isShortCall).toList();
            // A few calls, such as the first after a start, prove nothing.
            if (rows.stream().mapToLong(CostRow::getCalls).sum() >= slice.seconds() / 2) {
                millis.put(
                        slice.startMillis(),
                        Timeline.median(rows.stream()
                                .mapToDouble(row -> row.getTimeNanos() / 1e6 / row.getCalls())
                                .toArray()));
            }
        }
        usualMillis = Timeline.median(
                millis.values().stream().mapToDouble(value -> value).toArray());
    }

    /** Returns a sentence on the latency in a minute, or an empty string if it was as usual. */
    String effect(long minute) {
        double then = millis.getOrDefault(minute, 0.0);
        return then > NOTICEABLE_FACTOR * usualMillis ? " " + describe(then) : "";
    }

    private String describe(double then) {
        return "A typical call took " + Display.millis(then) + ", and usually takes " + Display.millis(usualMillis)
                + ".";
    }

    /** Returns a finding for the slow minutes in which no other finding occurred. */
    Optional<Finding> unexplained(List<Finding> causes) {
        List<Long> slow = millis.entrySet().stream()
                .filter(minute -> minute.getValue() >= SLOW_MILLIS)
                .map(Map.Entry::getKey)
                .filter(minute -> causes.stream().noneMatch(cause -> !cause.isSteady() && cause.isNear(minute, 0)))
                .toList();
        return slow.stream()
                .max(Comparator.comparingDouble(minute -> millis.getOrDefault(minute, 0.0)))
                .map(worst -> new Finding(
                        "unexplained-latency",
                        Map.of(),
                        slow,
                        worst,
                        false,
                        "Calls were slow, and diagnose cannot tell why.",
                        "At " + Times.minute(worst) + ", a typical call took "
                                + Display.millis(millis.getOrDefault(worst, 0.0))
                                + ". No client, disk, link or process stood out.",
                        "quoinctl top --by=all --at=" + Times.minute(worst)));
    }
}
