package dev.quoin.ctl.command.diagnose;

import static dev.quoin.ctl.command.cost.Display.number;

import dev.quoin.ctl.command.cost.Display;
import dev.quoin.protocol.cost.CostRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the minutes in which calls were slow. A client that only waits for its own load has not suffered, so a heavy
 * load or a large call counts only if it has been much faster at a similar rate.
 */
final class Slowdowns {
    private static final int MIN_CALLS = 10;

    /** The share of calls that take 100 ms or more, and the seconds in which they must occur. A single burst waits. */
    private static final double SLOW_SHARE = 0.03;

    private static final int SLOW_SECONDS = 5;

    /** A lower average counts as slow if it is this multiple of the usual one. */
    private static final double FACTOR = 5;

    private static final double MIN_MILLIS = 20;
    private static final double MIN_LARGE_MILLIS = 200;
    private static final double SIMILAR_RATE = 0.7;

    /**
     * The share of a member's groups of calls that must be slow, so that one odd client among hundreds is not enough.
     */
    private static final double SLOW_GROUPS = 0.25;

    /** The rate and the average latency of each group in each minute. */
    private final Map<Group, List<Speed>> speeds = new HashMap<>();

    private final Map<Long, String> evidence = new HashMap<>();

    /** The reads or writes of a client on a member. A heavy or large row is its own group, which {@code row} names. */
    private record Group(String member, String user, String client, boolean isWrite, List<?> row) {}

    private record Speed(double rate, double millis) {}

    Slowdowns(Timeline timeline) {
        for (Slice slice : timeline.slices()) {
            for (Minute minute : slice.minutes()) {
                groups(minute)
                        .forEach((group, rows) -> speeds.computeIfAbsent(group, _ -> new ArrayList<>())
                                .add(new Speed(rows.perSecond(CostRow::getCalls), millis(rows))));
            }
        }
        timeline.slices().forEach(this::judge);
    }

    /** Returns a sentence on the calls that were slow in a minute, if any were. */
    Optional<String> in(Slice slice) {
        return Optional.ofNullable(evidence.get(slice.startMillis()));
    }

    private static Map<Group, Rows> groups(Minute minute) {
        Map<Group, Rows> groups = new Rows(minute.costs().getRowsList(), minute.seconds())
                .where(row -> Work.usesKeys(row) && row.getLimitedCalls() == 0 && !isRefused(row))
                .groupBy(row -> new Group(
                        minute.member(),
                        row.getUser(),
                        row.getClient(),
                        Work.isWrite(row),
                        Work.isLarge(row) || Work.seconds(row) >= Work.NOTABLE / 2 * minute.seconds()
                                ? List.of(row.getMethod(), row.getPrefix(), magnitude(row))
                                : List.of()));
        groups.values().removeIf(rows -> rows.sum(CostRow::getCalls) < MIN_CALLS);
        return groups;
    }

    /** Returns the order of magnitude of a call's size, because only calls of a similar size can be compared. */
    private static int magnitude(CostRow row) {
        long size = row.getExaminedKeys() + (row.getRequestBytes() + row.getResponseBytes()) / 1000;
        return Work.isLarge(row) ? Long.numberOfLeadingZeros(size / row.getCalls()) : 0;
    }

    /** Calls that fail at once say nothing about the speed. */
    private static boolean isRefused(CostRow row) {
        return 2 * (row.getErrors() - row.getSlowCalls()) > row.getCalls();
    }

    private static double millis(Rows rows) {
        return rows.perCall(CostRow::getTimeNanos) / 1e6;
    }

    /** Returns the lowest average latency of a group among the minutes with a similar or higher rate. */
    private double usualMillis(Group group, Rows rows) {
        double rate = isHeavy(rows) ? SIMILAR_RATE * rows.perSecond(CostRow::getCalls) : 0;
        return speeds.getOrDefault(group, List.of()).stream()
                .filter(speed -> speed.rate >= rate)
                .mapToDouble(Speed::millis)
                .min()
                .orElseThrow();
    }

    private static boolean isHeavy(Rows rows) {
        return rows.work() >= Work.NOTABLE / 2 || isLarge(rows);
    }

    private static boolean isLarge(Rows rows) {
        return Work.isLarge(rows.list().getFirst());
    }

    private boolean isSlow(Group group, Rows rows) {
        double slowShare = rows.perCall(CostRow::getSlowCalls);
        boolean lasts = Long.bitCount(
                        rows.list().stream().mapToLong(CostRow::getSlowSeconds).reduce(0, (a, b) -> a | b))
                >= SLOW_SECONDS;
        boolean isUnusual = millis(rows)
                >= Math.max(isLarge(rows) ? MIN_LARGE_MILLIS : MIN_MILLIS, FACTOR * usualMillis(group, rows));
        return (isUnusual && (lasts || slowShare == 0)) || (!isHeavy(rows) && lasts && slowShare >= SLOW_SHARE);
    }

    private void judge(Slice slice) {
        Map<Group, Rows> slow = new LinkedHashMap<>();
        for (Minute minute : slice.minutes()) {
            // Large calls can wait for each other while small ones stay fast.
            for (boolean large : List.of(false, true)) {
                Map<Group, Rows> groups = groups(minute);
                groups.values().removeIf(rows -> isLarge(rows) != large);
                int all = groups.size();
                groups.entrySet().removeIf(group -> !isSlow(group.getKey(), group.getValue()));
                if (groups.size() >= SLOW_GROUPS * all) {
                    slow.putAll(groups);
                }
            }
        }
        slow.entrySet().stream()
                .max(Comparator.comparingDouble(group -> millis(group.getValue())))
                .ifPresent(
                        worst -> evidence.put(slice.startMillis(), describe(worst.getKey(), worst.getValue(), slow)));
    }

    private String describe(Group group, Rows rows, Map<Group, Rows> slow) {
        double usual = usualMillis(group, rows);
        long others = slow.keySet().stream()
                        .map(each -> new Party(each.user, each.client))
                        .distinct()
                        .count()
                - 1;
        return (isLarge(rows) ? "the large " : "the small ") + (group.isWrite ? "writes" : "reads") + " of "
                + new Party(group.user, group.client).describe() + " on " + group.member + " took "
                + Display.millis(millis(rows)) + " on average"
                + (millis(rows) >= 2 * usual ? ", instead of " + Display.millis(usual) : "") + "; "
                + number(rows.sum(CostRow::getSlowCalls)) + " of " + number(rows.sum(CostRow::getCalls))
                + " took 100 ms or more, or found the member unavailable."
                + (others == 0
                        ? ""
                        : others == 1
                                ? " Another client was slow too."
                                : " " + others + " other clients were slow too.");
    }
}
