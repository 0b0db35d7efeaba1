package dev.quoin.tests.torture.fault;

import dev.quoin.tests.torture.cluster.Member;
import dev.quoin.tests.torture.machine.DataFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Faults after which the cluster has a new member. */
final class MembershipFaults {
    private MembershipFaults() {}

    /** Restarts a member with damaged files in its log or its store. It must exit or give correct responses. */
    static Runnable flipBytes(Round round, Member victim) {
        round.impaired.add(victim);
        victim.kill();
        if (round.cluster.repairsItself()) {
            round.operator.updateInitialCluster(victim);
            round.repairs.add(() -> round.operator.awaitAutomaticRepair(victim));
        } else {
            round.repairs.add(() -> round.operator.repair(victim));
        }
        Path directory = victim.dataDirectory().resolve(round.any(List.of("member/wal", "member/store")));
        for (int flips = round.random.nextInt(1, 4); flips > 0; flips--) {
            round.journal.event("  damaged " + DataFiles.flipByte(directory, round.random));
        }
        victim.setMayFail(true);
        victim.setMayDiverge(true);
        victim.start();
        return () -> {};
    }

    /** Runs a copy of a member beside it. One of them must exit, and the original must give no stale response. */
    static Runnable cloneMember(Round round, Member victim) {
        round.impaired.add(victim);
        victim.setMayFail(true);
        Member copy = round.cluster.startClone(victim);
        round.repairs.add(() -> round.operator.resolveClone(victim, copy));
        return () -> {};
    }

    /** Moves a member to the spare machine. The steps run concurrently with the round's other fault. */
    static Runnable replace(Round round, Member victim) {
        round.impaired.add(victim);
        // A new voter counts toward the quorum before it has started, which a single member must avoid.
        boolean asLearner =
                round.random.nextBoolean() || round.cluster.members().size() == 1;
        CompletableFuture<Void> changed =
                round.journal.fork("operator", () -> round.operator.addAndRemove(victim, asLearner));
        round.repairs.add(() -> {
            changed.join();
            round.operator.retire(victim);
        });
        return () -> {};
    }
}
