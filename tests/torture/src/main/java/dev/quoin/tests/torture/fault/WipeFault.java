package dev.quoin.tests.torture.fault;

import dev.quoin.tests.torture.cluster.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Restarts a member on an empty volume, with the flags of its last start. */
final class WipeFault {
    /** The time in which a process starts, finds that its peers are silent, and founds a cluster. */
    private static final Duration FOUNDING_TIME = Duration.ofSeconds(5);

    private static final String WITHOUT_HOLDER = "wipes without a holder of the latest writes";
    private static final String WITH_PEERS = "wipes beside running peers";

    private WipeFault() {}

    static Runnable wipe(Round round, Member victim) {
        if (round.cluster.hasSharedLog()) {
            restartEmpty(round, victim);
            round.repairs.add(() -> round.operator.resolveWipe(victim));
            return () -> {};
        }
        return wipeRaftMember(round, victim);
    }

    /**
     * The member must never serve under its ID again. In the first round and then in every other one, it meets only
     * peers that lack the latest writes. A sole founder always has running peers, because it cannot otherwise tell a
     * wipe from its first start.
     */
    private static Runnable wipeRaftMember(Round round, Member victim) {
        long id = StaleData.memberId(round, victim);
        boolean hidesWrites =
                !victim.foundsAlone() && StaleData.count(round, WITHOUT_HOLDER) <= StaleData.count(round, WITH_PEERS);
        round.journal.count(hidesWrites ? WITHOUT_HOLDER : WITH_PEERS, 1);
        List<Member> lagging = hidesWrites ? StaleData.minorityWithout(round, victim) : List.of();
        List<Member> stopped = hidesWrites ? StaleData.hideLatestWrites(round, lagging) : new ArrayList<>();
        stopped.remove(victim);
        if (victim.foundsAlone()) {
            round.journal.count("wipes of a sole founder", 1);
        } else if (round.cluster.repairsItself()) {
            round.operator.updateInitialCluster(victim);
        }
        victim.setMayDiverge(true);
        restartEmpty(round, victim);
        ForbiddenReads reads = new ForbiddenReads(
                round.journal,
                victim,
                "health",
                read -> read.getHeader().getMemberId() == id,
                victim + " has lost its data, but serves under its old ID");
        if (hidesWrites) {
            round.journal.sleep(FOUNDING_TIME);
            lagging.forEach(Member::start);
            round.journal.sleep(StaleData.TAKEOVER_TIME);
        }
        round.repairs.add(() -> {
            round.operator.resolveRaftWipe(victim);
            reads.stop();
        });
        return () -> stopped.forEach(Member::start);
    }

    private static void restartEmpty(Round round, Member victim) {
        round.impaired.add(victim);
        if (!victim.foundsAlone() && !victim.listsPeerAmong(round.cluster.servers())) {
            // The member would wait for peers that have all been replaced.
            round.operator.updateInitialCluster(victim);
        }
        victim.kill();
        victim.wipe();
        victim.setMayFail(true);
        victim.start();
    }
}
