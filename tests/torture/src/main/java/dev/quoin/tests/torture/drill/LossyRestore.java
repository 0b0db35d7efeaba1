package dev.quoin.tests.torture.drill;

import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.torture.cluster.Cluster;
import dev.quoin.tests.torture.cluster.Incarnation;
import dev.quoin.tests.torture.cluster.Journal;
import dev.quoin.tests.torture.cluster.Member;
import dev.quoin.tests.torture.service.Administrator;
import dev.quoin.tests.torture.service.ManualPostgres;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Restores the database to a point before an acknowledged write. A majority of the voters has applied that write. The
 * others were down, so only their peers can tell them of the loss. No member may serve until {@code quoin recover-log}
 * has run, and all must have the write afterwards.
 */
public final class LossyRestore {
    private static final String KEY = "restored";
    private static final String ACKNOWLEDGED = "acknowledged";
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(1);

    /** The errors of a member that has found the loss, has been told of it, or waits for the others on a dump. */
    private static final List<String> REFUSALS =
            List.of("lost records", "lacks records that member", "no serving member uses this shared log");

    private final Cluster cluster;
    private final Journal journal;
    private final Client client;
    private final SplittableRandom random;
    private final ManualPostgres database;

    /** The source of the restored log. */
    public enum Source {
        BASE_BACKUP,
        DUMP
    }

    /** Prepares one restore. The cluster must have its machines. */
    public LossyRestore(Cluster cluster, Journal journal, Duration bound, SplittableRandom random) {
        this.cluster = cluster;
        this.journal = journal;
        this.client = new Client(journal, bound);
        this.random = random;
        this.database = cluster.service(ManualPostgres.class);
    }

    /** Takes new members through the restore and the recovery. */
    public void run(Source source) {
        cluster.bootstrap();
        List<Member> witnesses = new ArrayList<>(cluster.members());
        write(witnesses, "old");
        List<Member> unaware = new ArrayList<>();
        for (int count = random.nextInt(witnesses.size() / 2); count >= 0; count--) {
            unaware.add(witnesses.remove(random.nextInt(witnesses.size())));
        }
        loseWrite(source, witnesses, unaware);
        // A member that still waits for the database cannot object, which is a documented limit.
        witnesses.forEach(this::requireRefusal);
        unaware.forEach(Member::start);
        unaware.forEach(this::requireRefusal);
        for (Member member : cluster.members()) {
            journal.event("restarting " + member);
            member.terminate();
            member.start();
            requireRefusal(member);
        }
        cluster.members().forEach(this::requireRefusal);
        recoverLog();
        journal.count("fault lossy-restore", 1);
    }

    private void loseWrite(Source source, List<Member> witnesses, List<Member> unaware) {
        Administrator administrator = database.administrator();
        if (source == Source.BASE_BACKUP) {
            administrator.takeBaseBackup();
        }
        unaware.forEach(Member::terminate);
        if (source == Source.BASE_BACKUP) {
            administrator.createRestorePoint();
        } else {
            administrator.dump();
        }
        write(witnesses, ACKNOWLEDGED);
        List<Member> stopped =
                witnesses.stream().filter(_ -> random.nextInt(3) == 0).toList();
        stopped.forEach(Member::terminate);
        journal.event("restoring a " + (source == Source.DUMP ? "dump" : "point in time") + " without a write that "
                + witnesses + " have applied; " + stopped + " of them are stopped");
        if (source == Source.BASE_BACKUP) {
            administrator.recover(true);
        } else {
            administrator.recreate();
            administrator.restoreDump(random.nextBoolean());
        }
        stopped.forEach(Member::start);
    }

    private void write(List<Member> members, String value) {
        for (Member member : members) {
            var _ = client.insist(
                    () -> member.tryPut(KEY, value, Incarnation.TIMEOUT),
                    member + " is unavailable before the restore");
        }
    }

    /** Calls a member until it has reported why it refuses, and once more. An exit is a violation too. */
    private void requireRefusal(Member member) {
        client.require(
                () -> {
                    boolean hasReported = REFUSALS.stream().anyMatch(member::hasLogged);
                    requireNoService(member);
                    return hasReported;
                },
                () -> member + " does not report the loss. Its last output:\n" + member.lastOutput());
        journal.count("refusals after a lossy restore", 1);
    }

    private void requireNoService(Member member) {
        member.tryRead(KEY, CALL_TIMEOUT)
                .ifPresent(read -> journal.found("after a restore that lost the value " + ACKNOWLEDGED + ", " + member
                        + " serves a linearizable read: " + read.getKvsList()));
        member.tryPut("forked", "", CALL_TIMEOUT)
                .ifPresent(_ -> journal.found("after a restore that lost a write, " + member + " acknowledges a put"));
    }

    /** Follows the manual's "Recover from a lost log". */
    private void recoverLog() {
        journal.event("recovering the log from the members");
        cluster.members().forEach(Member::terminate);
        database.reset();
        cluster.members().forEach(Member::start);
        for (Member member : cluster.members()) {
            client.require(
                    () -> member.hasLogged("quoin recover-log"),
                    () -> member + " does not ask for a recovery. Its last output:\n" + member.lastOutput());
        }
        CommandResult result = cluster.members().getFirst().run("recover-log", client.bound());
        journal.history("recover-log: " + result);
        journal.require(result.exitCode() == 0, () -> "quoin recover-log fails: " + result);
        for (Member member : cluster.members()) {
            String value = client
                    .insist(
                            () -> member.tryRead(KEY, Incarnation.TIMEOUT),
                            member + " is unavailable after the recovery")
                    .getKvsList()
                    .stream()
                    .map(found -> found.getValue().toStringUtf8())
                    .findFirst()
                    .orElse("nothing");
            journal.require(value.equals(ACKNOWLEDGED), () -> "after the recovery, " + member + " returns " + value);
        }
    }
}
