package dev.quoin.ctl.command.cost;

import dev.quoin.protocol.cost.CostMinute;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The cost table of one member.
 *
 * @param name the escaped name, or the ID if the member has not started
 * @param minutes oldest first; empty if the member could not be asked
 * @param failure the reason why it could not be asked, or empty
 */
public record MemberCosts(long id, String name, List<CostMinute> minutes, String failure) {
    private static final long MINUTE_MILLIS = 60_000;
    /** A member's timer may begin a minute slightly early. */
    private static final long EARLY_MILLIS = 1000;

    /** Returns the start of the wall clock's minute to which a member's minute belongs. */
    public static long clockMinute(CostMinute minute) {
        return Math.floorDiv(minute.getStartMillis() + EARLY_MILLIS, MINUTE_MILLIS) * MINUTE_MILLIS;
    }

    /** Returns the reasons why members could not be asked, by member name. */
    public static Map<String, String> failures(List<MemberCosts> members) {
        Map<String, String> failures = new TreeMap<>();
        members.stream()
                .filter(member -> !member.failure.isEmpty())
                .forEach(member -> failures.put(member.name, member.failure));
        return failures;
    }

    /** Returns a line for each member that could not be asked. */
    public static List<String> failureLines(List<MemberCosts> members) {
        return failures(members).entrySet().stream()
                .map(failure -> "No data from member " + failure.getKey() + ", so its clients are missing: "
                        + failure.getValue())
                .toList();
    }
}
