package dev.quoin.tests.torture.drill;

import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.torture.cluster.Cluster;
import dev.quoin.tests.torture.cluster.Journal;
import dev.quoin.tests.torture.cluster.Member;
import dev.quoin.tests.torture.cluster.Setup;
import dev.quoin.tests.torture.drill.BackupTools.Point;
import dev.quoin.tests.torture.machine.Shell;
import dev.quoin.tests.torture.traffic.Traffic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The operator's procedures and mistakes after all volumes were lost. The reference store is frozen. */
final class Disaster {
    /** The time in which a member may or may not upload. A cluster with another history is entitled to refuse. */
    private static final Duration UPLOAD_TIME = Duration.ofSeconds(15);

    /** Lets the clone's retention period pass several times. */
    private static final Duration CLONE_TIME = Duration.ofSeconds(25);

    private final Setup setup;
    private final Cluster cluster;
    private final BackupTools tools;
    private final Audit audit;
    private final Client client;
    private final Journal journal;
    private final Point last;
    private final List<KeyValue> expected;

    /** @param last the last point of the lost cluster, which was restorable */
    Disaster(
            Setup setup,
            Cluster cluster,
            BackupTools tools,
            Audit audit,
            Client client,
            Journal journal,
            Point last,
            Traffic traffic) {
        this.setup = setup;
        this.cluster = cluster;
        this.tools = tools;
        this.audit = audit;
        this.client = client;
        this.journal = journal;
        this.last = last;
        this.expected = permanent(traffic.keysAt(last.revision()));
    }

    /** Kills all members, and deletes their data. */
    void wipe() {
        cluster.members().forEach(Member::kill);
        for (Member member : cluster.members()) {
            member.setMayFail(false);
            Shell.run("rm -rf \"$1\"", member.dataDirectory());
        }
    }

    /** Restores all members from the archive, and checks their data and their own backup on the same path. */
    void restore() {
        journal.event("restoring all members");
        for (Member member : cluster.members()) {
            requireSuccess(tools.backup("restore", restoreArguments(last.flags(), member)));
        }
        cluster.members().forEach(Member::start);
        cluster.members().forEach(this::requireRestored);
        long marked = client.insist(
                () -> client.mark(cluster.members().getFirst()), "the restored cluster accepts no writes");
        audit.requireReported(marked);
        checkDefaultRestore(marked, "after a write to the restored cluster");
    }

    /** Restores a snapshot on all members but one, which starts with an empty data directory. */
    void restoreAllButOne() {
        Member forgotten = cluster.members().getLast();
        List<Member> restored = cluster.members().subList(0, setup.size() - 1);
        journal.event("restoring " + restored + " from a snapshot, but not " + forgotten);
        String snapshot = setup.directory().resolve("snapshot.db").toString();
        List<String> save = new ArrayList<>(last.flags());
        save.add(snapshot);
        requireSuccess(tools.backup("save", save));
        for (Member member : restored) {
            requireSuccess(tools.run(restoreArguments(List.of("snapshot", "restore", snapshot), member)));
        }
        restored.forEach(Member::start);
        restored.forEach(this::requireRestored);
        forgotten.setMayFail(true);
        forgotten.start();
        if (awaitServing(forgotten)) {
            checkServed(forgotten, client.insist(() -> client.read(forgotten), forgotten + " stopped serving"));
        }
        restored.forEach(this::requireRestored);
    }

    /** Restarts the members without data, as a service manager does, and restores the cluster afterwards. */
    void restartEmpty() {
        if (startEmpty()) {
            awaitUpload(1);
            checkDefaultRestore(last.revision(), "after the members were restarted without data");
            client.mark(cluster.members().getFirst()).ifPresent(this::awaitUpload);
        }
        checkDefaultRestore(last.revision(), "after a write to the cluster that lost its data");
        wipe();
        restore();
    }

    /** Runs a new cluster with the same flags and a short retention, which must not expire the original's backup. */
    void startClone() {
        for (Member member : cluster.members()) {
            member.flag("--backup-retention", "4s");
            member.flag("--backup-base-interval", "1s");
        }
        if (startEmpty()) {
            long end = journal.now() + CLONE_TIME.toNanos();
            while (journal.now() < end) {
                var _ = client.mark(cluster.members().getFirst());
                journal.sleep(Duration.ofSeconds(1));
            }
        }
        wipe();
        audit.check(last, "before a clone with a short retention ran, backup restore --dry-run");
        checkDefaultRestore(last.revision(), "after a clone ran");
    }

    /** Starts all members without data, and returns true if they found a cluster. They are entitled to refuse. */
    private boolean startEmpty() {
        journal.event("starting all members without data");
        for (Member member : cluster.members()) {
            member.setMayFail(true);
            member.start();
        }
        return awaitServing(cluster.members().getFirst());
    }

    private boolean awaitServing(Member member) {
        boolean serves =
                client.await(() -> member.hasExited() || client.read(member).isPresent(), client.bound())
                        && !member.hasExited();
        journal.event(member + (serves ? " serves" : " does not serve"));
        journal.count(serves ? "starts without data that served" : "starts without data that did not serve", 1);
        return serves;
    }

    private void awaitUpload(long revision) {
        if (!client.await(() -> audit.reportedRevision() >= revision, UPLOAD_TIME)) {
            journal.event("the new cluster reports no backup of revision " + revision);
        }
    }

    /** Requires that the default restore refuses, or has the lost cluster's data and at least a revision. */
    private void checkDefaultRestore(long revision, String situation) {
        // The dry run selects the point, because backup get refuses any archive that has several histories.
        Optional<Point> point = tools.dryRun();
        Optional<BackupTools.State> restored = point.flatMap(selected -> tools.read(selected.flags()));
        audit.require(
                point.isPresent() == restored.isPresent(),
                () -> situation + ", the dry run succeeds, but the restore fails: " + tools.lastErrors());
        journal.count(restored.isPresent() ? "default restores that succeeded" : "default restores that refused", 1);
        restored.ifPresent(state -> {
            String subject = situation + ", the default restore";
            audit.require(
                    state.revision() >= revision,
                    () -> subject + " selects another history, with revision " + state.revision() + " in place of "
                            + revision);
            audit.requireEqual(expected, permanent(state.keys()), subject);
        });
    }

    private void requireRestored(Member member) {
        checkServed(member, client.insist(() -> client.read(member), member + " does not serve after its restore"));
    }

    private void checkServed(Member member, List<KeyValue> keys) {
        audit.requireEqual(expected, permanent(keys), "after the restore, a linearizable read on " + member);
        boolean enabled = client.insist(() -> client.authenticates(member), member + " stopped serving");
        audit.require(enabled == setup.tls(), () -> "the restore changed the authentication status of " + member);
    }

    private List<String> restoreArguments(List<String> source, Member member) {
        List<String> arguments = new ArrayList<>(source);
        arguments.addAll(cluster.restoreFlags(member));
        return arguments;
    }

    private void requireSuccess(CommandResult result) {
        audit.require(result.exitCode() == 0, () -> last + " was restorable, but its restore fails with " + result);
    }

    /** Leaves out the keys that may differ in a restored cluster: the marker, and those whose leases can expire. */
    private static List<KeyValue> permanent(List<KeyValue> keys) {
        return keys.stream()
                .filter(key -> key.getLease() == 0 && !key.getKey().equals(Client.MARKER))
                .toList();
    }
}
