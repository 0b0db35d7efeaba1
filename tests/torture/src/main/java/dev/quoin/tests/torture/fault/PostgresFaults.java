package dev.quoin.tests.torture.fault;

import dev.quoin.tests.torture.cluster.Member;
import dev.quoin.tests.torture.service.DatabaseMachine;
import dev.quoin.tests.torture.service.ManualPostgres;
import dev.quoin.tests.torture.service.ReplicatedPostgres;
import java.time.Duration;
import java.util.List;

/** Faults of replicated PostgreSQL. None of them may lose an acknowledged write. */
final class PostgresFaults {
    private static final Duration PROBE_TIMEOUT = Duration.ofMillis(500);
    private static final long TARGET_PAUSE_MILLIS = 2000;

    private PostgresFaults() {}

    /** Cuts the power of the primary or of all servers. */
    static Runnable cutPower(Round round, Member unused) {
        round.impaired.addAll(round.cluster.members());
        ReplicatedPostgres database = round.cluster.service(ReplicatedPostgres.class);
        return cut(round, database, round.random.nextBoolean() ? database.machines() : List.of(database.primary()));
    }

    /** Cuts the power of one standby. The members must keep serving. */
    static Runnable loseStandby(Round round, Member unused) {
        ReplicatedPostgres database = round.cluster.service(ReplicatedPostgres.class);
        return cut(round, database, List.of(round.any(database.standbys())));
    }

    static Runnable failOver(Round round, Member unused) {
        ReplicatedPostgres database = round.cluster.service(ReplicatedPostgres.class);
        return rejoin(database, replacePrimary(round, database));
    }

    /** Restarts the old primary after a failover, and then a member, which must choose between two primaries. */
    static Runnable bringBackPrimary(Round round, Member victim) {
        ManualPostgres database = round.cluster.service(ManualPostgres.class);
        DatabaseMachine former = replacePrimary(round, database);
        database.bootAsPrimary(former);
        round.journal.event("  " + former + " is back as a primary");
        if (round.impaired.isEmpty()) {
            victim.terminate();
            victim.start();
            round.monitor.requireAvailable(List.of(victim), false, "after a restart beside a former primary");
        }
        return rejoin(database, former);
    }

    private static Runnable cut(Round round, ReplicatedPostgres database, List<DatabaseMachine> machines) {
        machines.forEach(DatabaseMachine::unplug);
        machines.forEach(DatabaseMachine::cutPower);
        round.journal.event("  power is off on " + machines);
        return () -> {
            machines.forEach(database::boot);
            database.awaitHealthy();
        };
    }

    private static Runnable rejoin(ReplicatedPostgres database, DatabaseMachine former) {
        return () -> {
            database.rejoin(former);
            database.awaitHealthy();
        };
    }

    /** Makes the primary fail, waits for its successor, and returns the former primary. */
    private static DatabaseMachine replacePrimary(Round round, ReplicatedPostgres database) {
        DatabaseMachine former = database.primary();
        String failure = round.any(List.of("crash", "partition", "power loss"));
        round.journal.event("  " + failure + " of the primary " + former);
        switch (failure) {
            case "crash" -> former.kill();
            case "partition" -> former.unplug();
            default -> former.cutPower();
        }
        database.failOver();
        round.journal.event("  the new primary accepts writes");
        if (round.impaired.isEmpty()) {
            long millis = awaitService(round, "the new primary");
            round.journal.maximum("longest pause after a promotion, ms", millis);
            round.journal.count(
                    "pauses after a promotion " + (millis > TARGET_PAUSE_MILLIS ? "over 2 s" : "up to 2 s"), 1);
        }
        return former;
    }

    /** Returns the milliseconds until all members serve. A linearizable read needs the log, but changes no revision. */
    static long awaitService(Round round, String database) {
        long start = round.journal.now();
        for (Member member : round.cluster.members()) {
            round.monitor.require(
                    () -> member.tryRead("health", PROBE_TIMEOUT).isPresent(),
                    1,
                    () -> member + " does not find " + database);
        }
        long millis = (round.journal.now() - start) / 1_000_000;
        round.journal.event("  all members serve " + millis + " ms later");
        return millis;
    }
}
