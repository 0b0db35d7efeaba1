package dev.quoin.tests.torture.traffic;

import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AlarmRequest;
import dev.quoin.protocol.rpc.AlarmResponse;
import dev.quoin.protocol.rpc.AlarmType;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.CompactionResponse;
import dev.quoin.protocol.rpc.HashKVRequest;
import dev.quoin.protocol.rpc.HashKVResponse;
import dev.quoin.protocol.rpc.MoveLeaderRequest;
import dev.quoin.protocol.rpc.MoveLeaderResponse;
import dev.quoin.tests.harness.history.KeySpan;
import dev.quoin.tests.torture.cluster.Cluster;
import dev.quoin.tests.torture.cluster.Journal;
import dev.quoin.tests.torture.cluster.Member;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Deletes all keys of a healthy cluster without traffic, compacts, and lets the members compare their hashes. etcd's
 * hash of such a store changes while it compacts. No member may exit, and no alarm may be raised. Used by one thread.
 */
public final class EmptyStore {
    private static final KeySpan ALL = new KeySpan("\0", "\0");

    /** With these puts, a slow etcd member compacts for several seconds. */
    private static final int HISTORY_PUTS = 500;

    /** The time for which the store stays empty. It spans several hash checks. */
    private static final Duration HOLD = Duration.ofSeconds(6);

    private final Cluster cluster;
    private final Judge judge;
    private final Health health;
    private final Journal journal;
    private final SplittableRandom random;
    private int runs;

    EmptyStore(Cluster cluster, Judge judge, Health health, Journal journal, SplittableRandom random) {
        this.cluster = cluster;
        this.judge = judge;
        this.health = health;
        this.journal = journal;
        this.random = random;
    }

    /** Empties the store once. The members lead in turn, beginning with the last one, which runs Quoin. */
    public void run() {
        List<Member> members = cluster.members().reversed();
        Member leader = members.get(runs++ % members.size());
        Member any = members.get(random.nextInt(members.size()));
        boolean restarts = runs > 1 && random.nextBoolean();
        journal.event("deleting all keys (leader: " + leader + ")");
        cluster.leaderTrouble().faultBegins();
        health.require(() -> leads(leader), 1, () -> leader + " does not become the leader");
        health.require(() -> attempt(leader, this::deleteAll), 2, () -> "the keys cannot be deleted");
        long revision = judge.floor();
        health.require(() -> judge.observed() >= revision, 1, () -> "no watch delivers revision " + revision);
        // A member may cache this hash, and return it after the compaction.
        attempt(any, session -> hash(session, revision));
        long compacted = revision - (random.nextInt(3) == 0 ? random.nextInt(50) : 0);
        health.require(() -> attempt(leader, session -> compact(session, compacted)), 1, () -> "compaction fails");
        if (restarts) {
            journal.event("  " + any + " restarts, and checks its hash");
            any.terminate();
            any.start();
            health.require(() -> cluster.status(any).isPresent(), 1, () -> any + " does not start on an empty store");
        }
        journal.sleep(HOLD);
        health.require(() -> attempt(leader, this::requireNoAlarm), 1, () -> leader + " does not list the alarms");
        health.requireRecovered("after the deletion of all keys");
        cluster.leaderTrouble().recovered();
        journal.count("deletions of all keys", 1);
    }

    public boolean hasRun() {
        return runs > 0;
    }

    private boolean leads(Member member) {
        Optional<Member> leader = cluster.leader();
        Optional<Long> id = cluster.memberId(member);
        if (leader.isPresent() && leader.get() != member && id.isPresent()) {
            MoveLeaderRequest move =
                    MoveLeaderRequest.newBuilder().setTargetID(id.get()).build();
            attempt(
                    leader.get(),
                    session -> session.call(
                            EtcdMethods.MAINTENANCE_MOVE_LEADER,
                            move,
                            MoveLeaderResponse.class,
                            EtcdError.NOT_LEADER.text()));
        }
        return leader.equals(Optional.of(member));
    }

    private void deleteAll(Session session) {
        // etcd's hash is stable until the first compaction.
        compact(session, judge.observed());
        for (int i = 0; i < HISTORY_PUTS; i++) {
            session.put(Requests.put("history/" + random.nextInt(20), 1).build());
        }
        session.delete(Requests.delete(ALL).build());
    }

    private static void hash(Session session, long revision) {
        session.call(
                EtcdMethods.MAINTENANCE_HASH_KV,
                HashKVRequest.newBuilder().setRevision(revision).build(),
                HashKVResponse.class,
                EtcdError.FUTURE_REV.text());
    }

    private static void compact(Session session, long revision) {
        CompactionRequest request =
                CompactionRequest.newBuilder().setRevision(revision).build();
        session.begin(InternalRaftRequest.newBuilder().setCompaction(request).build());
        try {
            session.call(EtcdMethods.KV_COMPACT, request, CompactionResponse.class, EtcdError.COMPACTED.text());
        } catch (CallFailed e) {
            if (!e.is(EtcdError.COMPACTED)) {
                throw e;
            }
        }
    }

    private void requireNoAlarm(Session session) {
        AlarmResponse alarms =
                session.call(EtcdMethods.MAINTENANCE_ALARM, AlarmRequest.getDefaultInstance(), AlarmResponse.class);
        journal.require(
                alarms.getAlarmsList().stream().noneMatch(alarm -> alarm.getAlarm() == AlarmType.CORRUPT),
                () -> "an empty store has raised an alarm: " + Texts.of(alarms));
    }

    private boolean attempt(Member member, Consumer<Session> calls) {
        try (Session session = new Session(judge, journal, random, () -> member)) {
            return session.attempt(() -> calls.accept(session));
        }
    }
}
