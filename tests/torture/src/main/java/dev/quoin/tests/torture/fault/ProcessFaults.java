package dev.quoin.tests.torture.fault;

import dev.quoin.tests.torture.cluster.Member;
import java.time.Duration;
import java.util.List;

/** Faults that stop, suspend or mislead a process. */
final class ProcessFaults {
    private static final List<Duration> CLOCK_JUMPS =
            List.of(Duration.ofSeconds(5), Duration.ofMinutes(2), Duration.ofHours(3), Duration.ofDays(400));

    private ProcessFaults() {}

    static Runnable kill(Round round, Member victim) {
        round.impaired.add(victim);
        victim.kill();
        return victim::start;
    }

    static Runnable restart(Round round, Member victim) {
        round.impaired.add(victim);
        victim.terminate();
        return victim::start;
    }

    static Runnable upgrade(Round round, Member victim) {
        round.cluster.upgrade(victim);
        return restart(round, victim);
    }

    static Runnable pause(Round round, Member victim) {
        round.impaired.add(victim);
        victim.signal("STOP");
        return () -> victim.signal("CONT");
    }

    /** Steps the wall clock. The member must keep serving. */
    static Runnable jumpClock(Round round, Member victim) {
        long seconds = round.any(CLOCK_JUMPS).toSeconds() * (round.random.nextBoolean() ? 1 : -1);
        round.journal.event("  the clock of " + victim + " jumps by " + seconds + " s");
        victim.clock().setOffset(seconds);
        return () -> victim.clock().setOffset(0);
    }
}
