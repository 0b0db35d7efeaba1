package dev.quoin.tests.torture.origin;

import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.torture.cluster.Cluster;
import dev.quoin.tests.torture.cluster.Incarnation;
import dev.quoin.tests.torture.cluster.Journal;
import dev.quoin.tests.torture.cluster.Member;
import dev.quoin.tests.torture.cluster.Operator;
import dev.quoin.tests.torture.cluster.Origin;
import dev.quoin.tests.torture.machine.Shell;
import dev.quoin.tests.torture.traffic.Health;
import dev.quoin.tests.torture.traffic.Traffic;
import dev.quoin.tests.torture.traffic.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Takes a cluster from its first start to its {@link Origin}, under checked traffic and without faults. */
public final class OriginProcedure {
    /** The time for which clients create keys, leases and users before the first step. */
    private static final Duration FILL_TIME = Duration.ofSeconds(4);

    private final Cluster cluster;
    private final Traffic traffic;
    private final Health health;
    private final Journal journal;
    private final Runnable startTraffic;

    /** The long sessions of {@code large} and {@code lease-lists} are left out, because the traffic is interrupted. */
    public OriginProcedure(
            Cluster cluster,
            Traffic traffic,
            Health health,
            Journal journal,
            Set<Workload> workloads,
            Workload.Sizes sizes,
            SplittableRandom seed) {
        this.cluster = cluster;
        this.traffic = traffic;
        this.health = health;
        this.journal = journal;
        Set<Workload> brief = EnumSet.of(Workload.KEYS);
        brief.addAll(workloads);
        brief.removeAll(Set.of(Workload.LARGE, Workload.LEASE_LISTS));
        this.startTraffic = () -> traffic.start(brief, sizes, seed.split());
    }

    /** Runs the procedure on a cluster that serves. Afterwards, all voters serve, and no traffic runs. */
    public void run() {
        cluster.leaderTrouble().faultBegins();
        startTraffic.run();
        journal.sleep(FILL_TIME);
        switch (cluster.origin()) {
            case FOUNDED -> {}
            case GROWN -> {
                grow();
                enableRepairOnFounder();
            }
            case MIGRATED -> restartInTurn("migrating", cluster::migrate);
            case RESTORED -> restore();
            case FORCED -> force();
            case UPGRADED -> restartInTurn("upgrading", cluster::upgrade);
        }
        health.requireRecovered("after the cluster was " + cluster.origin());
        traffic.close();
        cluster.leaderTrouble().recovered();
        journal.event("the cluster is " + cluster.origin());
    }

    private void grow() {
        Operator operator = new Operator(cluster, journal);
        CompletableFuture<Void> grown = journal.fork("add voters", operator::addMissingVoters);
        health.require(grown::isDone, cluster.machines().size(), () -> "the operator cannot " + operator.progress());
    }

    private void enableRepairOnFounder() {
        if (cluster.repairsItself()) {
            Member founder = cluster.members().getFirst();
            founder.terminate();
            founder.start();
        }
    }

    private void restartInTurn(String step, Consumer<Member> change) {
        for (Member member : cluster.members()) {
            journal.event(step + " " + member);
            member.terminate();
            change.accept(member);
            member.start();
            health.requireRecovered("after " + step + " " + member);
        }
    }

    /** The survivor has every acknowledged write, and no key that could expire before the new revision is known. */
    private void force() {
        traffic.close();
        health.requireIdle();
        health.requireConverged();
        traffic.stopObserving();
        Member survivor = cluster.members().getFirst();
        journal.event("forcing a new cluster on " + survivor);
        cluster.loseAllBut(survivor);
        survivor.terminate();
        survivor.flag("--force-new-cluster", "true");
        survivor.start();
        survivor.removeFlag("--force-new-cluster");
        traffic.continueAfterRestore(awaitRevision(survivor));
        health.requireRecovered("after --force-new-cluster");
        startTraffic.run();
        grow();
    }

    /** The snapshot has every acknowledged write, and no key that could expire before the new revision is known. */
    private void restore() {
        traffic.close();
        health.requireIdle();
        health.requireConverged();
        traffic.stopObserving();
        Path snapshot = cluster.directory().resolve("origin.db");
        cluster.members().getFirst().saveSnapshot(snapshot);
        journal.event("restoring all members from a snapshot of revision " + traffic.revision());
        cluster.members().forEach(Member::kill);
        for (Member member : cluster.members()) {
            member.wipe();
            List<String> arguments = new ArrayList<>(List.of("snapshot", "restore", snapshot.toString()));
            arguments.addAll(cluster.restoreFlags(member));
            CommandResult result = cluster.quoinutl(arguments);
            journal.require(result.exitCode() == 0, () -> "the restore of " + member + " fails with " + result);
        }
        Shell.run("rm \"$1\"", snapshot);
        cluster.members().forEach(Member::start);
        traffic.continueAfterRestore(awaitRevision(cluster.members().getFirst()));
        startTraffic.run();
    }

    private long awaitRevision(Member member) {
        AtomicLong revision = new AtomicLong();
        health.require(
                () -> {
                    member.tryRead("health", Incarnation.TIMEOUT)
                            .ifPresent(read -> revision.set(read.getHeader().getRevision()));
                    return revision.get() > 0;
                },
                1,
                () -> member + " does not serve after its recovery");
        return revision.get();
    }
}
