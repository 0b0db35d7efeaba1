package dev.quoin.tests.torture.fault;

import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.MoveLeaderRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import dev.quoin.tests.torture.cluster.Incarnation;
import dev.quoin.tests.torture.cluster.Member;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Faults that restart Raft members at their own addresses from old copies of their data directories. */
final class RollbackFaults {
    /** The key that only the abandoned history has. */
    private static final String LOST_KEY = "lost";

    private static final int MAX_START_GAP_MILLIS = 4000;

    /** The number of entries by which a floor may exceed the commit index that a follower knows. */
    private static final int INDEX_MARGIN = 20;

    private RollbackFaults() {}

    /** Rolls one member back. In half of the rounds, no running voter then has the latest writes. */
    static Runnable rollBackOne(Round round, Member victim) {
        requireSameIdsAfterwards(round, List.of(victim));
        victim.copyDataTo(older(victim));
        StaleData.makeCopyStale(round, victim);

        boolean hidesWrites = round.random.nextBoolean();
        List<Member> lagging = hidesWrites ? StaleData.minorityWithout(round, victim) : List.of();
        List<Member> stopped = hidesWrites ? StaleData.hideLatestWrites(round, lagging) : new ArrayList<>();
        stopped.remove(victim);
        lagging.forEach(Member::start);
        round.impaired.add(victim);
        victim.kill();
        victim.replaceDataWith(older(victim));
        round.journal.event("  " + victim + " starts from its old copy");
        victim.start();
        if (hidesWrites) {
            round.journal.count("rollbacks without a holder of the latest writes", 1);
            round.journal.sleep(StaleData.TAKEOVER_TIME);
        }
        return () -> stopped.forEach(Member::start);
    }

    /**
     * Restores volume snapshots that were taken one after another, and starts the members in random order. The last
     * snapshot has all acknowledged writes, so the usual checks require that the cluster continues with its data.
     */
    static Runnable rollBackAll(Round round, Member newest) {
        requireSameIdsAfterwards(round, round.cluster.members());
        // A replica that ran on would be newer than every snapshot.
        round.cluster.replicas().forEach(Member::terminate);
        round.impaired.addAll(round.cluster.replicas());
        List<Member> others = StaleData.votersWithout(round, List.of(newest));
        for (Member member : others) {
            member.copyDataTo(older(member));
            StaleData.makeCopyStale(round, member);
        }
        var _ = StaleData.hideLatestWrites(round, StaleData.minorityWithout(round, newest));
        others.forEach(member -> member.replaceDataWith(older(member)));

        List<Member> order = new ArrayList<>(round.cluster.servers());
        Collections.shuffle(order, round.random);
        round.journal.event("  " + others + " have ever newer snapshots, and the members start in the order " + order);
        for (Member member : order) {
            if (member == newest && order.indexOf(newest) >= round.cluster.quorum()) {
                round.journal.count("restores in which a quorum started before the newest member", 1);
                round.journal.sleep(StaleData.TAKEOVER_TIME);
            }
            member.start();
            round.sleepUpTo(MAX_START_GAP_MILLIS);
        }
        return () -> {};
    }

    /**
     * Rolls a majority back to copies from a stopped cluster, and lets it take other writes before the minority
     * returns. Clients never see the abandoned history, so the reference store stays valid.
     */
    static Runnable rollBackMajority(Round round, Member victim) {
        List<Member> majority =
                List.copyOf(StaleData.votersWithout(round, List.of(victim)).subList(0, round.cluster.quorum()));
        List<Member> minority = StaleData.votersWithout(round, majority);
        requireSameIdsAfterwards(round, majority);
        Set<Long> divergedIds = minority.stream()
                .map(member -> StaleData.memberId(round, member))
                .collect(Collectors.toSet());
        round.cluster.servers().forEach(Member::terminate);
        majority.forEach(member -> member.copyDataTo(older(member)));
        StatusResponse abandoned = writeLostKey(round, majority, minority);

        round.journal.event("  " + majority + " start from their old copies");
        for (Member member : majority) {
            member.replaceDataWith(older(member));
            member.setHidden(false);
        }
        majority.forEach(Member::start);
        round.cluster.replicas().forEach(Member::start);
        round.impaired.addAll(minority);
        passFloors(round, majority, abandoned);

        round.journal.event("  " + minority + " return with another history");
        List<ForbiddenReads> reads = minority.stream()
                .map(member -> startDiverged(round, member, divergedIds))
                .toList();
        round.repairs.add(() -> {
            round.operator.resolveDivergence(minority);
            reads.forEach(ForbiddenReads::stop);
            minority.forEach(member -> member.setHidden(false));
        });
        return () -> {};
    }

    /**
     * Runs the voters without clients until the minority has applied a write. They are stopped and hidden after it.
     *
     * @return the last status of the member that applied the write last
     */
    private static StatusResponse writeLostKey(Round round, List<Member> majority, List<Member> minority) {
        List<Member> voters = round.cluster.members();
        voters.forEach(member -> member.setHidden(true));
        voters.forEach(Member::start);
        for (Member member : minority) {
            round.monitor.require(
                    () -> member.tryPut(LOST_KEY, "", Incarnation.TIMEOUT).isPresent()
                            && member.tryRead(LOST_KEY, Incarnation.TIMEOUT).isPresent(),
                    1,
                    () -> member + " is unavailable after a restart of all members");
        }
        // A graceful stop would transfer the leadership, and so add terms.
        majority.forEach(Member::kill);
        StatusResponse last = StaleData.status(round, minority.getLast());
        minority.forEach(Member::terminate);
        return last;
    }

    /** Raises the term and the index. A majority that is behind the minority's floors would wait for an operator. */
    private static void passFloors(Round round, List<Member> majority, StatusResponse abandoned) {
        round.monitor.require(
                () -> {
                    round.monitor.requireAvailable(majority, false, "after " + majority + " were rolled back");
                    StatusResponse status = StaleData.status(round, majority.getFirst());
                    if (status.getRaftTerm() <= abandoned.getRaftTerm()) {
                        round.cluster.leader().ifPresent(leader -> moveLeader(round, leader, majority));
                        return false;
                    }
                    return status.getRaftIndex() > abandoned.getRaftIndex() + INDEX_MARGIN;
                },
                2,
                () -> majority + " do not pass the term and the index of the abandoned history");
    }

    private static void moveLeader(Round round, Member leader, List<Member> candidates) {
        Member next = candidates.get((candidates.indexOf(leader) + 1) % candidates.size());
        MoveLeaderRequest request = MoveLeaderRequest.newBuilder()
                .setTargetID(StaleData.memberId(round, next))
                .build();
        try {
            leader.process().orElseThrow().call(EtcdMethods.MAINTENANCE_MOVE_LEADER, request, Message.class);
        } catch (StatusRuntimeException e) {
            round.journal.history(leader + " keeps the leadership: " + e.getMessage());
        }
    }

    private static ForbiddenReads startDiverged(Round round, Member member, Set<Long> divergedIds) {
        member.setMayDiverge(true);
        member.setMayFail(true);
        if (round.cluster.repairsItself()) {
            round.operator.updateInitialCluster(member);
        }
        member.start();
        return new ForbiddenReads(
                round.journal,
                member,
                LOST_KEY,
                read -> read.getCount() > 0
                        || divergedIds.contains(read.getHeader().getMemberId()),
                member + " has diverged from the majority, but serves without a repair");
    }

    /** A member that is only behind catches up without a repair. */
    private static void requireSameIdsAfterwards(Round round, List<Member> members) {
        for (Member member : members) {
            long id = StaleData.memberId(round, member);
            round.checks.add(() -> round.journal.require(
                    StaleData.memberId(round, member) == id, () -> member + " was replaced after a rollback"));
        }
    }

    private static Path older(Member member) {
        return Path.of(member.dataDirectory() + ".older");
    }
}
