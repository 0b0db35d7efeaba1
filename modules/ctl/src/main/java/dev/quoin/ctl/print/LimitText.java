package dev.quoin.ctl.print;

import dev.quoin.protocol.quota.LimitRule;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** Describes a client limit. The results are byte strings without control characters. */
public final class LimitText {
    private LimitText() {}

    public static String target(LimitRule rule) {
        return rule.getUser().isEmpty()
                ? "address " + Shown.quoted(rule.getClient())
                : "user " + Shown.quoted(rule.getUser());
    }

    public static String limits(LimitRule rule) {
        if (rule.getBlock()) {
            return "blocked";
        }
        List<String> parts = new ArrayList<>();
        add(parts, rule.getMaxReadsPerSecond(), "reads/s");
        add(parts, rule.getMaxWritesPerSecond(), "writes/s");
        add(parts, rule.getMaxWatches(), "watches");
        add(parts, rule.getMaxLeases(), "leases");
        return String.join(", ", parts);
    }

    /** Returns the time at which a rule expires. */
    public static String end(LimitRule rule) {
        return Instant.ofEpochMilli(rule.getExpiresMillis())
                .truncatedTo(ChronoUnit.SECONDS)
                .toString();
    }

    private static void add(List<String> parts, long limit, String unit) {
        if (limit > 0) {
            parts.add(limit + " " + unit);
        }
    }
}
