package dev.quoin.ctl.command.diagnose;

import dev.quoin.ctl.command.cost.Times;
import dev.quoin.protocol.cost.MemberVitals;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One minute of the whole cluster.
 *
 * @param minutes not empty; those of one member are in their order
 */
record Slice(long startMillis, List<Minute> minutes) {
    static final long MINUTE_MILLIS = 60_000;

    Rows rows() {
        return new Rows(
                minutes.stream()
                        .flatMap(minute -> minute.costs().getRowsList().stream())
                        .toList(),
                minutes.stream().mapToDouble(Minute::seconds).max().orElseThrow());
    }

    /** Returns the last minute of each member, by name. */
    Map<String, Minute> byMember() {
        Map<String, Minute> last = new TreeMap<>();
        minutes.forEach(minute -> last.put(minute.member(), minute));
        return last;
    }

    /** Returns the vitals of the member that has applied the most. */
    MemberVitals newest() {
        return minutes.stream()
                .map(Minute::vitals)
                .max(Comparator.comparingLong(MemberVitals::getRevision))
                .orElseThrow();
    }

    String time() {
        return Times.minute(startMillis);
    }
}
