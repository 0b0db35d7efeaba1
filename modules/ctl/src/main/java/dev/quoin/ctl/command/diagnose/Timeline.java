package dev.quoin.ctl.command.diagnose;

import dev.quoin.ctl.command.cost.MemberCosts;
import dev.quoin.protocol.cost.CostMinute;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/**
 * The retained minutes of all members.
 *
 * @param slices oldest first
 * @param names the name of each member, by ID
 * @param nowMillis the current time, by the clock of the slices
 */
record Timeline(List<Slice> slices, Map<Long, String> names, long nowMillis) {
    /** Until the current minute is this old, it says too little, and the one before also counts as now. */
    private static final long SETTLED_MILLIS = 30_000;

    /**
     * Merges the members' minutes.
     *
     * @param readMillis the time at which stored minutes were read, or null if each member's last minute is current
     */
    static Timeline of(List<MemberCosts> members, @Nullable Long readMillis) {
        Map<Long, Slice> slices = new TreeMap<>();
        Map<Long, String> names = new HashMap<>();
        long end = 0;
        for (MemberCosts member : members) {
            names.put(member.id(), member.name());
            for (CostMinute minute : member.minutes()) {
                end = Math.max(end, minute.getStartMillis() + minute.getDurationMillis());
                // The minutes of a member whose clock is wrong straddle those of the others.
                long middle = minute.getStartMillis() + minute.getDurationMillis() / 2;
                slices.computeIfAbsent(
                                middle - Math.floorMod(middle, Slice.MINUTE_MILLIS),
                                start -> new Slice(start, new ArrayList<>()))
                        .minutes()
                        .add(new Minute(member.name(), minute));
            }
        }
        return new Timeline(
                List.copyOf(slices.values()),
                names,
                readMillis != null ? readMillis : end > 0 ? end : System.currentTimeMillis());
    }

    String name(long memberId) {
        return names.getOrDefault(memberId, Long.toHexString(memberId));
    }

    /** Returns true if a minute counts as the present. */
    boolean isPresent(long startMillis) {
        return startMillis + Slice.MINUTE_MILLIS + SETTLED_MILLIS > nowMillis;
    }

    /** Returns the slice that is {@code minutes} after another, or before it if that is negative. */
    Optional<Slice> offset(Slice slice, int minutes) {
        long start = slice.startMillis() + minutes * Slice.MINUTE_MILLIS;
        return slices.stream().filter(other -> other.startMillis() == start).findAny();
    }

    /** Returns true if the member has restarted after this minute. */
    boolean endsProcess(Minute minute) {
        return slices.stream()
                .flatMap(slice -> slice.minutes().stream())
                .filter(other -> other.member().equals(minute.member())
                        && other.costs().getNumber() > minute.costs().getNumber())
                .findFirst()
                .filter(next ->
                        next.costs().getProcessStartMillis() != minute.costs().getProcessStartMillis())
                .isPresent();
    }

    /** Returns the lower median, or 0 without values. */
    static double median(DoubleStream values) {
        double[] sorted = values.sorted().toArray();
        return sorted.length == 0 ? 0 : sorted[(sorted.length - 1) / 2];
    }
}
