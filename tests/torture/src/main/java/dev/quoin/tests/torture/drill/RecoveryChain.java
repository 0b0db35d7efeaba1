package dev.quoin.tests.torture.drill;

import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.torture.cluster.Cluster;
import dev.quoin.tests.torture.cluster.Journal;
import dev.quoin.tests.torture.cluster.Member;
import dev.quoin.tests.torture.cluster.Operator;
import dev.quoin.tests.torture.cluster.Setup;
import dev.quoin.tests.torture.machine.Shell;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/**
 * Takes a cluster through restores and forced starts in random order, with default flags, while {@link Applications}
 * run. Each recovery loses acknowledged writes, and a restore may go back before earlier recoveries.
 */
final class RecoveryChain {
    private static final int ROUNDS = 2;
    private static final int MAX_LOST_WRITES = 20;

    private final Setup setup;
    private final Cluster cluster;
    private final BackupTools tools;
    private final Audit audit;
    private final Client client;
    private final Journal journal;
    private final SplittableRandom random;
    private final Applications applications;
    private final List<Path> snapshots = new ArrayList<>();
    private final List<BackupTools.Point> points = new ArrayList<>();

    private enum Recovery {
        SNAPSHOT_RESTORE,
        BACKUP_RESTORE,
        FORCED_START
    }

    RecoveryChain(
            Setup setup,
            Cluster cluster,
            BackupTools tools,
            Audit audit,
            Client client,
            Journal journal,
            SplittableRandom random) {
        this.setup = setup;
        this.cluster = cluster;
        this.tools = tools;
        this.audit = audit;
        this.client = client;
        this.journal = journal;
        this.random = random;
        this.applications = new Applications(cluster, journal, setup.tls());
    }

    void run() {
        if (setup.tls()) {
            client.addAdministrator(cluster.members().getFirst(), Applications.USER, Applications.PASSWORD);
        }
        List<Recovery> recoveries = new ArrayList<>();
        for (int i = 0; i < ROUNDS; i++) {
            recoveries.addAll(List.of(Recovery.values()));
        }
        Collections.shuffle(recoveries, random);
        try (applications) {
            applications.start();
            requireProgress(0, "at the start");
            for (Recovery recovery : recoveries) {
                keepPoints();
                switch (recovery) {
                    case SNAPSHOT_RESTORE ->
                        restore(List.of("snapshot", "restore", any(snapshots).toString()));
                    case BACKUP_RESTORE ->
                        restore(tools.backupWords("restore", any(points).flags()));
                    case FORCED_START -> force();
                }
                requireProgress(0, "after the " + recovery);
                if (random.nextInt(4) > 0) {
                    grow();
                }
            }
        }
    }

    /** Saves a snapshot, and notes a point in the archive. The newest point must be that of the running cluster. */
    private void keepPoints() {
        Path snapshot = setup.directory().resolve("chain-" + snapshots.size() + ".db");
        cluster.members().getFirst().saveSnapshot(snapshot);
        snapshots.add(snapshot);
        long acknowledged = applications.highestAcknowledged();
        audit.requireReported(acknowledged);
        BackupTools.Point point = tools.dryRunOfNewest().orElse(null);
        audit.require(
                point != null && point.revision() >= acknowledged,
                () -> "the newest point lacks revision " + acknowledged + ": " + point + " " + tools.lastErrors());
        points.add(point);
    }

    private void restore(List<String> command) {
        writeMore();
        journal.event("losing all volumes, and running " + String.join(" ", command));
        cluster.members().forEach(Member::kill);
        for (Member member : cluster.members()) {
            member.wipe();
            List<String> words = new ArrayList<>(command);
            words.addAll(cluster.restoreFlags(member));
            CommandResult result = tools.run(words);
            audit.require(result.exitCode() == 0, () -> "the restore of " + member + " fails with " + result);
        }
        cluster.members().forEach(Member::start);
        journal.count("chained restores", 1);
    }

    /** Forces a member that has missed writes. A sole member misses them by a rollback of its volume. */
    private void force() {
        Member survivor = any(cluster.members());
        if (cluster.members().size() == 1) {
            Path copy = setup.directory().resolve("survivor.copy");
            survivor.copyDataTo(copy);
            writeMore();
            survivor.kill();
            survivor.replaceDataWith(copy);
        } else {
            survivor.kill();
            writeMore();
            cluster.loseAllBut(survivor);
        }
        journal.event("forcing a new cluster on " + survivor + ", which has missed writes");
        Shell.run("rm -f \"$1\"/member/forced", survivor.dataDirectory());
        survivor.flag("--force-new-cluster", "true");
        survivor.start();
        survivor.removeFlag("--force-new-cluster");
        journal.count("chained forced starts", 1);
    }

    private void grow() {
        Operator operator = new Operator(cluster, journal);
        CompletableFuture<Void> grown = journal.fork("add voters", operator::addMissingVoters);
        audit.require(
                client.await(grown::isDone, client.bound().multipliedBy(setup.size())),
                () -> "the operator cannot " + operator.progress());
    }

    private void writeMore() {
        requireProgress(random.nextInt(MAX_LOST_WRITES), "before the recovery");
    }

    /** Requires that every client gets a revision that had not been acknowledged yet. */
    private void requireProgress(int writes, String when) {
        long revision = applications.highestAcknowledged() + writes;
        client.require(
                () -> applications.haveAllPassed(revision),
                () -> when + ", a client does not pass revision " + revision + ": " + applications);
        cluster.members().stream()
                .filter(member -> member.process().isPresent())
                .forEach(member -> client.insist(() -> client.read(member), when + ", " + member + " does not serve"));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
