package dev.quoin.tests.torture.fault;

import dev.quoin.tests.torture.cluster.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs an old copy of a Raft member's data directory at another address. */
final class CopyFault {
    /** The time in which a copy that is not refused gets a reverse connection, elects a leader and commits writes. */
    private static final Duration SPLIT_TIME = Duration.ofSeconds(20);

    private static final int MAX_HEAD_START_MILLIS = 4000;
    private static final String PARTITIONS = "copies during a partition";
    private static final String RESTARTS = "copies during a restart";

    private CopyFault() {}

    /**
     * Runs an old copy of a member on the spare machine. The rounds alternate between a partition and a restart of the
     * original, so that even the shortest run has the partition.
     */
    static Runnable copy(Round round, Member original) {
        long id = StaleData.memberId(round, original);
        Member copy = round.cluster.copyToSpare(original);
        copy.setStale(true);
        round.journal.event("  " + copy + " has a copy of " + original);
        StaleData.makeCopyStale(round, original);

        CopySupervisor supervisor = new CopySupervisor(copy, round.journal);
        // A copy that has been refused does not contact its peers again, so half of the copies start in the fault.
        boolean startsFirst = round.random.nextBoolean();
        if (startsFirst) {
            supervisor.start();
            round.sleepUpTo(MAX_HEAD_START_MILLIS);
        }
        boolean splits = StaleData.count(round, PARTITIONS) <= StaleData.count(round, RESTARTS);
        round.journal.count(splits ? PARTITIONS : RESTARTS, 1);
        Runnable end = splits ? split(round, original, copy) : stop(round, original);
        if (!startsFirst) {
            supervisor.start();
        }
        round.journal.sleep(splits ? SPLIT_TIME : StaleData.TAKEOVER_TIME);
        return () -> {
            end.run();
            round.monitor.require(supervisor::hasSeenRefusal, 1, () -> describeMissingExit(copy));
            supervisor.stop();
            round.cluster.deleteCopy(copy);
            copy.setStale(false);
            round.journal.require(
                    StaleData.memberId(round, original) == id, () -> "a copy had " + original + " replaced");
        };
    }

    /** Partitions the cluster so that each side has a majority, if the copy counts. */
    private static Runnable split(Round round, Member original, Member copy) {
        List<Member> group = new ArrayList<>(StaleData.minorityWithout(round, original));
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

    private static String describeMissingExit(Member stale) {
        return stale + " has old data, but has not exited with code 1 and \"" + Member.STALE_DATA_ERROR
                + "\". Its last output:\n" + stale.lastOutput();
    }
}
