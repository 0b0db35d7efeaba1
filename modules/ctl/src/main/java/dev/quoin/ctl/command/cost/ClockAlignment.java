package dev.quoin.ctl.command.cost;

import dev.quoin.protocol.cost.CostMinute;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/** Moves the minutes of a member whose clock is wrong to the times of the other members. */
final class ClockAlignment {
    /** A smaller difference may be the time that a response took. */
    private static final long TOLERANCE_MILLIS = 10_000;

    /** A member's table, with the time of this machine at which it arrived. */
    record Received(MemberCosts costs, long localMillis) {
        /** Returns by how much the member's clock is ahead of this machine's. The member must have a minute. */
        long offset() {
            CostMinute current = costs.minutes().getLast();
            return current.getStartMillis() + current.getDurationMillis() - localMillis;
        }
    }

    private ClockAlignment() {}

    /** Aligns all members with the median clock, among which this machine's counts too. */
    static List<MemberCosts> align(List<Received> members) {
        long[] offsets = LongStream.concat(
                        LongStream.of(0),
                        members.stream()
                                .filter(member -> !member.costs.minutes().isEmpty())
                                .mapToLong(Received::offset))
                .sorted()
                .toArray();
        long low = offsets[(offsets.length - 1) / 2];
        long high = offsets[offsets.length / 2];
        long reference = Math.abs(low) < Math.abs(high) ? low : high;
        return members.stream()
                .map(member -> align(member.costs, member.localMillis + reference))
                .toList();
    }

    /** Goes back from the present by the minutes' durations, which a step of the member's clock does not change. */
    private static MemberCosts align(MemberCosts member, long nowMillis) {
        List<CostMinute> aligned = new ArrayList<>();
        long end = nowMillis;
        long shift = 0;
        for (CostMinute minute : member.minutes().reversed()) {
            if (isCurrentProcess(member, minute)) {
                end -= minute.getDurationMillis();
                shift = end - minute.getStartMillis();
            } else if (shift < 0 && minute.getStartMillis() + minute.getDurationMillis() <= end + TOLERANCE_MILLIS) {
                // The clock was not yet ahead in the earlier process.
                shift = 0;
            }
            aligned.add(
                    Math.abs(shift) < TOLERANCE_MILLIS
                            ? minute
                            : minute.toBuilder()
                                    .setStartMillis(minute.getStartMillis() + shift)
                                    .setProcessStartMillis(
                                            minute.getProcessStartMillis() == 0
                                                    ? 0
                                                    : minute.getProcessStartMillis() + shift)
                                    .build());
        }
        return new MemberCosts(member.id(), member.name(), List.copyOf(aligned.reversed()), member.failure());
    }

    private static boolean isCurrentProcess(MemberCosts member, CostMinute minute) {
        return minute.getProcessStartMillis() == member.minutes().getLast().getProcessStartMillis();
    }
}
