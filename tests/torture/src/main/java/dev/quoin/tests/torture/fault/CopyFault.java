package dev.quoin.tests.torture.fault;

import dev.quoin.tests.torture.cluster.Member;
import dev.quoin.tests.torture.machine.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Faults that start a Raft member from an old copy of its data directory. Peers can detect such a copy only if the
 * member has reported a later entry as durable. Each fault therefore begins with writes on a healthy cluster, and has a
 * round of its own.
 */
final class StaleDataFaults {
    /** The time in which a member reports its durable index, and its peers save it. Both usually take about 1 s. */
    private static final Duration REPORT_TIME = Duration.ofSeconds(5);

    /** The time in which a copy that is not refused gets a reverse connection, elects a leader and commits writes. */
    private static final Duration SPLIT_TIME = Duration.ofSeconds(20);

    /** The time in which a process that is not refused starts, and votes or asks for a repair. */
    private static final Duration TAKEOVER_TIME = Duration.ofSeconds(12);

    private static final int MAX_HEAD_START_MILLIS = 4000;
    private static final String PARTITIONS = "copies during a partition";
    private static final String RESTARTS = "copies during a restart";

    private StaleDataFaults() {}

    /**
     * Runs an old copy of a member on the spare machine. The rounds alternate between a partition and a restart of the
     * original, so that even the shortest run has the partition.
     */
    static Runnable copy(Round round, Member original) {
        long id = memberId(round, original);
        Member copy = round.cluster.copyToSpare(original);
        copy.setStale(true);
        round.journal.event("  " + copy + " has a copy of " + original);
        makeCopyStale(round, original);

        CopySupervisor supervisor = new CopySupervisor(copy, round.journal);
        // A copy that has been refused does not contact its peers again, so half of the copies start in the fault.
        boolean startsFirst = round.random.nextBoolean();
        if (startsFirst) {
            supervisor.start();
            round.sleepUpTo(MAX_HEAD_START_MILLIS);
        }
        boolean splits = count(round, PARTITIONS) <= count(round, RESTARTS);
        round.journal.count(splits ? PARTITIONS : RESTARTS, 1);
        Runnable end = splits ? split(round, original, copy) : stop(round, original);
        if (!startsFirst) {
            supervisor.start();
        }
        round.journal.sleep(splits ? SPLIT_TIME : TAKEOVER_TIME);
        return () -> {
            end.run();
            round.monitor.require(supervisor::hasSeenRefusal, 1, () -> describeMissingExit(copy));
            supervisor.stop();
            round.cluster.deleteCopy(copy);
            copy.setStale(false);
            round.journal.require(memberId(round, original) == id, () -> "a copy had " + original + " replaced");
        };
    }

    /** Partitions the cluster so that each side has a majority, if the copy counts. */
    private static Runnable split(Round round, Member original, Member copy) {
        List<Member> group = new ArrayList<>(minorityWithout(round, original));
        round.impaired.addAll(group);
        group.add(copy);
        round.journal.event("  " + group + " are cut off from the others");
        return NetworkFaults.split(round, group);
    }

    private static Runnable stop(Round round, Member original) {
        round.journal.event("  " + original + " stops");
        return round.random.nextBoolean()
                ? ProcessFaults.kill(round, original)
                : ProcessFaults.restart(round, original);
    }

    /** Restarts a member from an old copy. In half of the rounds, no running voter then has the latest writes. */
    static Runnable rollBack(Round round, Member victim) {
        long id = memberId(round, victim);
        Path older = Path.of(victim.dataDirectory() + ".older");
        Path newer = Path.of(victim.dataDirectory() + ".newer");
        victim.copyDataTo(older);
        makeCopyStale(round, victim);

        List<Member> stopped = round.random.nextBoolean() ? hideLatestWrites(round, victim) : List.of();
        round.impaired.add(victim);
        victim.kill();
        Shell.run("mv \"$1\" \"$2\"", victim.dataDirectory(), newer);
        victim.replaceDataWith(older);
        victim.setStale(true);
        if (round.cluster.repairsItself()) {
            round.operator.updateInitialCluster(victim);
            round.repairs.add(() -> awaitRepair(round, victim, id, newer));
        }
        round.journal.event("  " + victim + " starts from its old copy");
        victim.start();
        if (!stopped.isEmpty()) {
            round.journal.sleep(TAKEOVER_TIME);
        }
        return () -> {
            stopped.forEach(Member::start);
            if (!round.cluster.repairsItself()) {
                restoreAfterExit(round, victim, newer);
            }
        };
    }

    /**
     * Commits writes while a minority is stopped. Then kills all voters that have those writes, and starts the
     * minority. Returns the killed voters, without the victim.
     */
    private static List<Member> hideLatestWrites(Round round, Member victim) {
        List<Member> lagging = minorityWithout(round, victim);
        List<Member> holders = new ArrayList<>(round.cluster.members());
        holders.removeAll(lagging);
        // A member saves the reports of its peers when it shuts down.
        lagging.forEach(Member::terminate);
        round.monitor.requireAvailable(holders, false, "while " + lagging + " are stopped");
        holders.forEach(Member::kill);
        round.impaired.addAll(holders);
        round.journal.event("  " + holders + " are down, and " + lagging + " restart without the latest writes");
        round.journal.count("rollbacks without a holder of the latest writes", 1);
        lagging.forEach(Member::start);
        holders.remove(victim);
        return holders;
    }

    private static void restoreAfterExit(Round round, Member victim, Path newer) {
        round.monitor.require(victim::hasExited, 1, () -> describeMissingExit(victim));
        round.journal.require(victim.hasExitedAsStale(), () -> describeMissingExit(victim));
        round.journal.count("rolled-back members that exited", 1);
        victim.kill();
        victim.replaceDataWith(newer);
        victim.setStale(false);
        victim.start();
    }

    private static void awaitRepair(Round round, Member victim, long oldId, Path newer) {
        round.operator.awaitRepairOfRollback(victim);
        round.journal.require(
                memberId(round, victim) != oldId, () -> victim + " was rolled back, but serves without a repair");
        round.journal.count("automatic repairs of rolled-back members", 1);
        victim.setStale(false);
        Shell.run("rm -rf \"$1\"", newer);
    }

    /** Writes through every member, and leaves time for the reports. The second check shows that none has stalled. */
    private static void makeCopyStale(Round round, Member original) {
        String situation = "after " + original + " was copied";
        round.monitor.requireAvailable(round.cluster.servers(), false, situation);
        round.journal.sleep(REPORT_TIME);
        round.monitor.requireAvailable(round.cluster.servers(), false, situation);
    }

    /** Returns random other voters that are a majority only together with the given one. */
    private static List<Member> minorityWithout(Round round, Member excluded) {
        List<Member> others = new ArrayList<>(round.cluster.members());
        others.remove(excluded);
        Collections.shuffle(others, round.random);
        return List.copyOf(others.subList(0, round.cluster.quorum() - 1));
    }

    private static long memberId(Round round, Member member) {
        AtomicLong id = new AtomicLong();
        round.monitor.require(
                () -> {
                    id.set(round.cluster.memberId(member).orElse(0L));
                    return id.get() != 0;
                },
                1,
                () -> member + " does not return its status");
        return id.get();
    }

    private static long count(Round round, String counter) {
        return round.journal.counters().getOrDefault(counter, 0L);
    }

    private static String describeMissingExit(Member stale) {
        return stale + " has old data, but has not exited with code 1 and \"" + Member.STALE_DATA_ERROR
                + "\". Its last output:\n" + stale.lastOutput();
    }
}
