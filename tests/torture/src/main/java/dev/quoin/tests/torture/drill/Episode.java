package dev.quoin.tests.torture.drill;

import dev.quoin.tests.torture.cluster.Cluster;
import dev.quoin.tests.torture.cluster.Journal;
import dev.quoin.tests.torture.cluster.Member;
import dev.quoin.tests.torture.cluster.Setup;
import dev.quoin.tests.torture.drill.BackupTools.Point;
import dev.quoin.tests.torture.fault.Fault;
import dev.quoin.tests.torture.fault.Nemesis;
import dev.quoin.tests.torture.traffic.Health;
import dev.quoin.tests.torture.traffic.Traffic;
import dev.quoin.tests.torture.traffic.Workload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * One drill, with its own cluster, archive and reference store. The checkers therefore never see a history that goes
 * backwards: a drill that destroys the cluster freezes the reference store first, and the next drill starts anew.
 */
public final class Episode {
    /** The revisions that precede a fault, so that an empty store cannot pass for a restored one. */
    private static final int MIN_REVISIONS = 30;

    private static final int FAULT_ROUNDS = 3;

    /** Spans several uploads at the default interval. */
    private static final Duration SEVERAL_UPLOADS = Duration.ofSeconds(3);

    private final Setup setup;
    private final Cluster cluster;
    private final Archive archive;
    private final Journal journal;
    private final Client client;
    private final BackupTools tools;
    private final Traffic traffic;
    private final Health health;
    private final Audit audit;

    /** Prepares a cluster that was just started, and enables authentication if it uses TLS. */
    public Episode(Setup setup, Cluster cluster, Archive archive, Journal journal, Duration availability) {
        this.setup = setup;
        this.cluster = cluster;
        this.archive = archive;
        this.journal = journal;
        client = new Client(journal, availability);
        if (setup.tls()) {
            client.enableAuthentication(cluster.members());
        }
        tools = new BackupTools(setup, cluster, archive);
        traffic = new Traffic(cluster, journal);
        traffic.retainHistory();
        health = traffic.health(availability);
        audit = new Audit(cluster, traffic, tools, client, journal);
    }

    /** Runs a drill under traffic. Afterwards, the cluster can only be closed. */
    public void run(
            Drill drill, Set<Workload> workloads, Workload.Sizes sizes, Set<Fault> faults, SplittableRandom seed) {
        try (traffic) {
            health.requireStarted();
            traffic.start(workloads, sizes, seed.split());
            audit.requireReported(1);
            audit.requireReported(traffic.revision() + MIN_REVISIONS);
            Runnable steps = switch (drill) {
                case MEMBER_FAULTS ->
                    () -> injectFaults(
                            new Nemesis(cluster, health, journal, faults, Nemesis.Pace.NORMAL, seed.split()));
                case OUTAGE -> () -> survive(this::outage);
                case UNMOUNT -> () -> survive(this::unmount);
                case LOST_SEGMENT -> () -> survive(this::loseSegment);
                case LOST_BASE -> () -> survive(archive::loseBase);
                case ROLLBACK -> () -> survive(this::rollBack);
                case KEY_ROTATION -> () -> survive(this::rotateKey);
                case RESTORE -> () -> destroy().restore();
                case PARTIAL_RESTORE -> () -> destroy().restoreAllButOne();
                case VOLUME_LOSS -> () -> destroy().restartEmpty();
                case CLONE -> () -> destroy().startClone();
                case RECOVERY_CHAIN -> () -> chainRecoveries(seed.split());
            };
            steps.run();
        }
    }

    private void injectFaults(Nemesis nemesis) {
        for (int i = 0; i < FAULT_ROUNDS; i++) {
            nemesis.runRound();
            var _ = audit.requireCurrent();
        }
        finish();
    }

    private void chainRecoveries(SplittableRandom seed) {
        endTraffic();
        traffic.stopObserving();
        new RecoveryChain(setup, cluster, tools, audit, client, journal, seed).run();
        cluster.members().forEach(Member::kill);
    }

    private void survive(Runnable damage) {
        damage.run();
        journal.count("fault in the backup", 1);
        journal.event("waiting for a restorable backup");
        audit.requireHealed();
        finish();
    }

    private void finish() {
        audit.checkList();
        endTraffic();
        killMembers();
    }

    /** Waits until the archive has every write, and then deletes the data of all members. */
    private Disaster destroy() {
        endTraffic();
        Point last = audit.requireCurrent();
        killMembers();
        journal.count("fault in all volumes", 1);
        journal.event("all volumes are lost at revision " + last.revision());
        Disaster disaster = new Disaster(setup, cluster, tools, audit, client, journal, last, traffic);
        disaster.wipe();
        return disaster;
    }

    private void endTraffic() {
        traffic.close();
        health.requireIdle();
        health.requireConverged();
    }

    private void killMembers() {
        cluster.members().forEach(Member::kill);
        traffic.stopObserving();
    }

    private void outage() {
        journal.event("the archive fails");
        archive.fail();
        journal.sleep(SEVERAL_UPLOADS.multipliedBy(2));
        archive.mount();
    }

    private void unmount() {
        journal.event("the archive's volume is unmounted");
        archive.unmount();
        journal.sleep(SEVERAL_UPLOADS);
        archive.mount();
    }

    private void loseSegment() {
        client.require(archive::hasSegmentToLose, () -> "the leader uploads no segments");
        journal.event("a segment is lost");
        archive.loseSegment();
    }

    private void rollBack() {
        cluster.members().forEach(member -> member.signal("STOP"));
        try {
            archive.copy();
        } finally {
            cluster.members().forEach(member -> member.signal("CONT"));
        }
        journal.sleep(SEVERAL_UPLOADS);
        audit.requireReported(traffic.revision());
        journal.event("the archive is rolled back");
        archive.rollBack();
    }

    /** Rotates the key as the backup manual describes, and then removes the old key as the security manual allows. */
    private void rotateKey() {
        Path file = cluster.keyFile().orElseThrow();
        try {
            String oldKey = Files.readString(file);
            String newKey = Cluster.newKey("rotated");
            for (String keys : List.of(oldKey + newKey, newKey + oldKey)) {
                Files.writeString(file, keys);
                cluster.members().forEach(this::restart);
            }
            journal.event("the old key is removed");
            Files.writeString(file, newKey);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void restart(Member member) {
        journal.event("restarting " + member + " with a changed key file");
        member.terminate();
        member.start();
        health.requireAvailable(List.of(member), false, "after a change of its key file");
        // The member can continue the timeline as a leader only if its buffer has the last uploaded write.
        audit.requireReported(traffic.revision());
    }
}
