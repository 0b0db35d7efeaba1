package dev.quoin.ctl.command.diagnose;

import dev.quoin.ctl.command.cost.MemberCosts;
import dev.quoin.protocol.cost.CostMinute;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The retained minutes of all members.
 *
 * @param slices oldest first
 * @param names the name of each member, by ID
 */
record Timeline(List<Slice> slices, Map<Long, String> names) {
    /** Until the current minute is this old, it says too little, and the one before also counts as now. */
    private static final double SETTLED_SECONDS = 30;

    static Timeline of(List<MemberCosts> members) {
        Map<Long, Slice> slices = new TreeMap<>();
        Map<Long, String> names = new HashMap<>();
        for (MemberCosts member : members) {
            names.put(member.id(), member.name());
            for (CostMinute minute : member.minutes()) {
                slices.computeIfAbsent(MemberCosts.clockMinute(minute), start -> new Slice(start, new TreeMap<>()))
                        .members()
                        .put(member.name(), minute);
            }
        }
        return new Timeline(List.copyOf(slices.values()), names);
    }

    String name(long memberId) {
        return names.getOrDefault(memberId, Long.toHexString(memberId));
    }

    /** Returns the start of the first minute that counts as the present. There must be a slice. */
    long presentMillis() {
        Slice last = slices.getLast();
        return last.startMillis() - (last.seconds() < SETTLED_SECONDS ? Slice.MINUTE_MILLIS : 0);
    }

    static double median(double[] values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        return sorted.length == 0 ? 0 : sorted[(sorted.length - 1) / 2];
    }
}
