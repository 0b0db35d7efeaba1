package dev.quoin.tests.torture.fault;

import dev.quoin.protocol.rpc.StatusResponse;
import dev.quoin.tests.torture.cluster.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The steps that the faults with a copied, rolled-back or wiped Raft member share. Peers can detect such a member only
 * from its earlier reports. Each of these faults therefore begins on a healthy cluster, and has a round of its own.
 */
final class StaleData {
    /** The time in which a process that is not refused starts, and votes or asks for a repair. */
    static final Duration TAKEOVER_TIME = Duration.ofSeconds(12);

    /** The time in which a member reports its durable index, and its peers save it. Both usually take about 1 s. */
    private static final Duration REPORT_TIME = Duration.ofSeconds(5);

    private StaleData() {}

    /** Writes through every voter, and leaves time for the reports. The second check shows that none has stalled. */
    static void makeCopyStale(Round round, Member original) {
        String situation = "after " + original + " was copied";
        round.monitor.requireAvailable(round.mustServe(), false, situation);
        round.journal.sleep(REPORT_TIME);
        round.monitor.requireAvailable(round.mustServe(), false, situation);
    }

    /**
     * Stops a minority, commits writes without it, and kills the other voters. Each of those has all acknowledged
     * writes, because the quorum needed it. Returns the killed voters.
     */
    static List<Member> hideLatestWrites(Round round, List<Member> lagging) {
        List<Member> holders = votersWithout(round, lagging);
        // A member saves the reports of its peers when it shuts down.
        lagging.forEach(Member::terminate);
        round.monitor.requireAvailable(holders, false, "while " + lagging + " are stopped");
        holders.forEach(Member::kill);
        round.impaired.addAll(holders);
        round.journal.event("  " + holders + " are down, and " + lagging + " lack the latest writes");
        return holders;
    }

    /** Returns random other voters that are a majority only together with the given one. */
    static List<Member> minorityWithout(Round round, Member excluded) {
        return List.copyOf(votersWithout(round, List.of(excluded)).subList(0, round.cluster.quorum() - 1));
    }

    /** Returns the other voters in random order, in a list that the caller may change. */
    static List<Member> votersWithout(Round round, List<Member> excluded) {
        List<Member> others = new ArrayList<>(round.cluster.members());
        others.removeAll(excluded);
        Collections.shuffle(others, round.random);
        return others;
    }

    static long memberId(Round round, Member member) {
        return status(round, member).getHeader().getMemberId();
    }

    static StatusResponse status(Round round, Member member) {
        List<StatusResponse> found = new ArrayList<>();
        round.monitor.require(
                () -> round.cluster.status(member).map(found::add).isPresent(),
                1,
                () -> member + " does not return its status");
        return found.getFirst();
    }

    /** Returns the value of a counter of the report. */
    static long count(Round round, String counter) {
        return round.journal.counters().getOrDefault(counter, 0L);
    }
}
