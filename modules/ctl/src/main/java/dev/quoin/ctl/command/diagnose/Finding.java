package dev.quoin.ctl.command.diagnose;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * One cause of trouble.
 *
 * @param kind a stable name for scripts
 * @param subject the user, client, prefix or member that it concerns, by those words
 * @param minutes the starts of the minutes in which it occurred, ascending; not empty
 * @param peakMillis the start of the minute from which the evidence is taken
 * @param isSteady true if it has lasted for nearly all the retained time, and so may be normal
 * @param next the next step, usually a command
 */
record Finding(
        String kind,
        Map<String, String> subject,
        List<Long> minutes,
        long peakMillis,
        boolean isSteady,
        String summary,
        String evidence,
        String next) {

    /** Consecutive minutes. {@code toMillis} is the end of the last one. */
    record Period(long fromMillis, long toMillis) {}

    List<Period> periods() {
        List<Period> periods = new ArrayList<>();
        for (long minute : minutes) {
            boolean continues = !periods.isEmpty() && periods.getLast().toMillis == minute;
            long from = continues ? periods.removeLast().fromMillis : minute;
            periods.add(new Period(from, minute + Slice.MINUTE_MILLIS));
        }
        return periods;
    }

    /** Returns true if it occurred within a distance of a time. */
    boolean isNear(long millis, long distanceMillis) {
        return minutes.stream()
                .anyMatch(minute ->
                        minute - distanceMillis <= millis && millis < minute + Slice.MINUTE_MILLIS + distanceMillis);
    }
}
