package dev.quoin.tests.torture.drill;

import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.tests.torture.cluster.Cluster;
import dev.quoin.tests.torture.cluster.Incarnation;
import dev.quoin.tests.torture.cluster.Journal;
import dev.quoin.tests.torture.cluster.Member;
import dev.quoin.tests.torture.service.DatabaseMachine;
import dev.quoin.tests.torture.service.ManualPostgres;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/**
 * Promotes a standby that lacks an acknowledged write. One member has missed that write too, and extends the new log.
 * Afterwards, all members that serve must return the same value, also after restarts.
 */
public final class LossyFailover {
    private static final String KEY = "forked";
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final String REFUSAL = "lost records";
    private static final String SNAPSHOT_REQUEST = "requesting a snapshot";

    private final Cluster cluster;
    private final Journal journal;
    private final Duration bound;
    private final SplittableRandom random;
    private final ManualPostgres database;

    /** The values that were served after the promotion, each with a member that returned it. */
    private final Map<String, Member> served = new HashMap<>();

    /** Prepares one failover. The cluster must have its machines. */
    public LossyFailover(Cluster cluster, Journal journal, Duration bound, SplittableRandom random) {
        this.cluster = cluster;
        this.journal = journal;
        this.bound = bound;
        this.random = random;
        this.database = cluster.service(ManualPostgres.class);
    }

    /** Takes new members through the failover. Returns true if the forked log outgrew the lost log. */
    public boolean run() {
        cluster.bootstrap();
        List<Member> witnesses = new ArrayList<>(cluster.members());
        write(witnesses, "old");
        Member unaware = witnesses.remove(random.nextInt(witnesses.size()));
        unaware.terminate();
        long formerEnd = loseWrite(witnesses);
        unaware.start();
        boolean outgrew = extendLog(unaware, formerEnd);
        witnesses.stream().filter(member -> member.process().isEmpty()).forEach(Member::start);
        cluster.members().forEach(this::check);
        for (Member member : witnesses) {
            stop(member);
            member.start();
        }
        cluster.members().forEach(this::check);
        database.awaitHealthy();
        journal.count("fault lossy-failover", 1);
        return outgrew;
    }

    /** Returns the last position of the log before the loss. */
    private long loseWrite(List<Member> witnesses) {
        DatabaseMachine lagging = database.standbys().getFirst();
        database.awaitCaughtUp(lagging);
        ManualPostgres.detach(lagging);
        write(witnesses, "lost");
        for (Member member : witnesses) {
            if (random.nextBoolean()) {
                stop(member);
            }
        }
        cluster.members().forEach(member -> member.setMayFail(true));
        long end = lastPosition();
        database.primary().cutPower();
        journal.event("promoting " + lagging + ", which lacks a write that " + witnesses + " have applied");
        database.promote(lagging);
        database.standbys().forEach(database::rejoin);
        return end;
    }

    private void write(List<Member> members, String value) {
        for (Member member : members) {
            boolean written =
                    await(() -> member.tryPut(KEY, value, Incarnation.TIMEOUT).isPresent());
            journal.require(written, () -> member + " is unavailable before the failover");
        }
    }

    /** Writes until the log's length no longer reveals the loss, unless the member refuses. */
    private boolean extendLog(Member member, long formerEnd) {
        await(() ->
                member.tryPut("filler", "", CALL_TIMEOUT).isPresent() ? lastPosition() > formerEnd : refuses(member));
        boolean outgrew = lastPosition() > formerEnd;
        journal.count("forked logs that outgrew the lost log", outgrew ? 1 : 0);
        return outgrew;
    }

    private void check(Member member) {
        boolean decided = await(() -> serves(member) || refuses(member));
        if (serves(member)) {
            journal.count("members that served after a loss", 1);
        } else {
            // A member may also wait for a snapshot that only the refusing members could send.
            journal.require(
                    decided || member.hasLogged(SNAPSHOT_REQUEST),
                    () -> member + " neither serves nor reports the loss. Its last output:\n" + member.lastOutput());
            journal.count("members that " + (decided ? "refused" : "were unavailable") + " after a loss", 1);
        }
        journal.require(served.size() <= 1, () -> "after a lossy failover, linearizable reads differ: " + served);
        journal.sleep(Duration.ZERO);
    }

    private boolean serves(Member member) {
        Optional<RangeResponse> response = member.tryRead(KEY, CALL_TIMEOUT);
        response.map(range -> range.getKvsCount() == 0
                        ? ""
                        : range.getKvs(0).getValue().toStringUtf8())
                .ifPresent(value -> served.put(value, member));
        return response.isPresent();
    }

    /** A member that refuses must keep running, because the recovery command needs its state. */
    private boolean refuses(Member member) {
        journal.require(!member.hasExited(), () -> "after a lossy failover, " + member.describeExit());
        return member.hasLogged(REFUSAL);
    }

    private void stop(Member member) {
        boolean clean = random.nextBoolean();
        journal.event((clean ? "stopping " : "killing ") + member);
        if (clean) {
            member.terminate();
        } else {
            member.kill();
        }
    }

    private long lastPosition() {
        return Long.parseLong(database.sql("SELECT max(position) FROM quoin_log"));
    }

    /** Returns false if the condition does not hold within the time bound. */
    private boolean await(BooleanSupplier condition) {
        long deadline = journal.now() + bound.toNanos();
        while (!condition.getAsBoolean()) {
            if (journal.now() > deadline) {
                return false;
            }
            journal.sleep(POLL_INTERVAL);
        }
        return true;
    }
}
