package dev.quoin.testkit.log;

import dev.quoin.testkit.host.Simulation;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Schedules the periods in which a simulated log is unreachable for one member or for all. */
final class Outages {
    private static final long ALL = 0;
    private static final long MOST_PAUSE = 8_000_000_000L;
    private static final long LEAST = 50_000_000L;
    private static final long MOST = 1_500_000_000L;

    private final Simulation simulation;
    private final RandomGenerator random;
    private final long until;
    private final Map<Long, Outage> next = new HashMap<>();

    private record Outage(long begin, long end) {}

    /**
     * Creates a schedule.
     *
     * @param until the virtual time at which outages stop
     */
    Outages(Simulation simulation, RandomGenerator random, long until) {
        this.simulation = simulation;
        this.random = random;
        this.until = until;
    }

    boolean isOut(long member) {
        return simulation.now() < until && (isNow(member) || isNow(ALL));
    }

    private boolean isNow(long whom) {
        long now = simulation.now();
        Outage outage = next.computeIfAbsent(whom, id -> plan(now));
        while (now >= outage.end) {
            outage = plan(outage.end);
            next.put(whom, outage);
        }
        return now >= outage.begin;
    }

    private Outage plan(long after) {
        long begin = after + random.nextLong(MOST_PAUSE);
        return new Outage(begin, begin + random.nextLong(LEAST, MOST));
    }
}
