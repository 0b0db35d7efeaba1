package dev.quoin.node.check;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Reports that this member keeps closing connections because of a limit. A short burst passes. */
final class ConnectionLimitCheck implements Check {
    private static final Duration MIN_AGE = Duration.ofSeconds(20);

    /** A longer time without a refusal ends the episode. */
    private static final long MAX_GAP_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final MemberFacts facts;
    private long total;
    private long totalBefore;
    private long firstNanos;
    private long lastNanos;

    ConnectionLimitCheck(MemberFacts facts) {
        this.facts = facts;
        this.total = facts.machine().refusedConnections();
        this.totalBefore = total;
    }

    @Override
    public List<Problem> run() {
        long now = facts.clock().nanoTime();
        if (now - lastNanos > MAX_GAP_NANOS) {
            totalBefore = total;
        }
        long counted = facts.machine().refusedConnections();
        if (counted > total) {
            firstNanos = total == totalBefore ? now : firstNanos;
            lastNanos = now;
            total = counted;
        }
        Duration age = Duration.ofNanos(lastNanos - firstNanos);
        if (total == totalBefore || age.compareTo(MIN_AGE) < 0) {
            return List.of();
        }
        return List.of(Problem.error(
                facts.name(),
                "Member " + facts.name() + " refuses connections, because it has too many.",
                "It has closed " + CheckText.count(total - totalBefore, "connection") + " in " + CheckText.duration(age)
                        + ".",
                "Search its log for \"connection_limit\", which names the limit and the clients. Fix the clients that"
                        + " leave connections open, or raise that limit."));
    }
}
