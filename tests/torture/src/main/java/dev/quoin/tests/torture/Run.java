package dev.quoin.tests.torture;

import dev.quoin.tests.torture.cluster.Cluster;
import dev.quoin.tests.torture.cluster.Diagnostics;
import dev.quoin.tests.torture.cluster.Journal;
import dev.quoin.tests.torture.cluster.Operator;
import dev.quoin.tests.torture.cluster.Origin;
import dev.quoin.tests.torture.cluster.Setup;
import dev.quoin.tests.torture.drill.Archive;
import dev.quoin.tests.torture.drill.Drill;
import dev.quoin.tests.torture.drill.Episode;
import dev.quoin.tests.torture.drill.LossyFailover;
import dev.quoin.tests.torture.drill.LossyRestore;
import dev.quoin.tests.torture.drill.VacuumSoak;
import dev.quoin.tests.torture.fault.Nemesis;
import dev.quoin.tests.torture.machine.Shell;
import dev.quoin.tests.torture.origin.OriginProcedure;
import dev.quoin.tests.torture.origin.StateComparison;
import dev.quoin.tests.torture.traffic.EmptyStore;
import dev.quoin.tests.torture.traffic.Health;
import dev.quoin.tests.torture.traffic.Traffic;
import dev.quoin.tests.torture.traffic.Workload;
import dev.quoin.tests.torture.validator.Histories;
import dev.quoin.tests.torture.validator.ValidatorProcess;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** One run, from the start of the members to the report. */
final class Run {
    private final Options options;
    private final Plan plan;
    private final Path directory;
    private final Journal journal;

    Run(Options options, Plan plan, Path directory) {
        this.options = options;
        this.plan = plan;
        this.directory = directory;
        this.journal = new Journal(directory);
    }

    /** Runs the test, prints and saves the report, and returns the exit code. */
    int execute(List<String> arguments) throws IOException {
        journal.event("seed " + options.seed + ", directory " + directory);
        if (!options.hasDrills()) {
            plan.omitted().forEach((fault, what) -> journal.event("leaving out " + fault + ", which needs " + what));
        }
        journal.fork("wait for interruption", this::abortAtEndOfInput);
        if (options.hasDrills()) {
            journal.guard(this::runDrills);
        } else if (options.etcdValidator) {
            journal.guard(this::runHistories);
        } else if (options.hasScript()) {
            journal.guard(() -> runCluster(plan.setup(directory), this::runScript));
        } else {
            journal.guard(() -> runCluster(plan.setup(directory), this::test));
        }
        if (journal.failure().isEmpty()) {
            Shell.run("cd \"$1\" && rm -rf *.img *.volume *.data m?.clock", directory);
        }
        journal.close();
        Report report = new Report(journal, options.seed, arguments, directory);
        Files.writeString(directory.resolve("report.txt"), report.full());
        System.out.print(report.summary());
        return journal.failure().map(failure -> failure.violation() ? 1 : 2).orElse(0);
    }

    private void runCluster(Setup setup, Consumer<Cluster> test) {
        try (Cluster cluster = new Cluster(setup, journal)) {
            journal.guard(() -> test.accept(cluster));
            if (journal.failure().isPresent()) {
                Diagnostics.save(cluster, setup.directory(), journal);
            }
        }
    }

    private void runScript(Cluster cluster) {
        if (options.vacuumSoak) {
            new VacuumSoak(cluster, journal, options.rate).run(options.duration);
            return;
        }
        cluster.createMachines();
        SplittableRandom seed = new SplittableRandom(options.seed);
        for (int i = 0; i < options.lossyRestores; i++) {
            new LossyRestore(cluster, journal, options.availability, seed.split())
                    .run(i % 2 == 0 ? LossyRestore.Source.BASE_BACKUP : LossyRestore.Source.DUMP);
        }
        boolean outgrew = false;
        for (int i = 0; i < options.lossyFailovers; i++) {
            outgrew |= new LossyFailover(cluster, journal, options.availability, seed.split()).run();
        }
        if (options.lossyFailovers > 0 && !outgrew) {
            journal.abort("no forked log outgrew the lost log, so no fork was tested: raise --lossy-failovers");
        }
    }

    private void runHistories() {
        Setup setup = plan.setup(directory, options.encrypted, Histories.FLAGS);
        try (ValidatorProcess validator =
                new ValidatorProcess(options.validator, options.rate, options.availability, options.plant, journal)) {
            runCluster(
                    setup,
                    cluster -> new Histories(setup, cluster, validator, options.plant, journal, options.availability)
                            .run(options.histories, plan.faults(), new SplittableRandom(options.seed)));
        }
    }

    /** Runs the drills in turn, until each has run once and the duration has passed. */
    private void runDrills() {
        SplittableRandom seed = new SplittableRandom(options.seed);
        List<Drill> drills = plan.drills();
        for (int i = 0; i < drills.size() || journal.now() < options.duration.toNanos(); i++) {
            Drill drill = drills.get(i % drills.size());
            Path files = directory.resolve((i + 1) + "-" + drill);
            journal.event("drill " + drill + ", directory " + files);
            runDrill(drill, files, seed.split());
            // This throws if the drill has failed, which keeps its files.
            journal.sleep(Duration.ZERO);
            journal.count("drill " + drill, 1);
            Shell.run("rm -rf \"$1\"", files);
        }
    }

    private void runDrill(Drill drill, Path files, SplittableRandom seed) {
        // The reference store keeps every revision of a drill, so the workloads with much data are left out.
        Set<Workload> workloads = EnumSet.of(Workload.KEYS);
        workloads.addAll(options.workloads());
        workloads.removeAll(Set.of(Workload.LARGE, Workload.LEASE_LISTS));
        Workload.Sizes sizes = new Workload.Sizes(options.rate, options.largeMegabytes, options.leases);
        Archive archive = Archive.create(files);
        Setup setup = plan.setup(
                files, options.encrypted || drill == Drill.KEY_ROTATION, Map.of("--backup-url", archive.url()));
        runCluster(setup, cluster -> {
            cluster.start();
            new Episode(setup, cluster, archive, journal, options.availability)
                    .run(drill, workloads, sizes, plan.faults(), seed);
        });
    }

    private void test(Cluster cluster) {
        SplittableRandom seed = new SplittableRandom(options.seed);
        cluster.createMachines();
        if (options.oneWayDialing) {
            cluster.machines().forEach(machine -> cluster.network().dialOneWay(machine.host()));
        }
        cluster.bootstrap();
        Traffic traffic = new Traffic(cluster, journal);
        Health health = traffic.health(options.availability);
        Operator operator = new Operator(cluster, journal);
        StateComparison states = new StateComparison(cluster, traffic, health, journal);
        Workload.Sizes sizes = new Workload.Sizes(options.rate, options.largeMegabytes, options.leases);
        try (traffic) {
            if (options.auth) {
                // The clients log in, so the cluster counts as started only when this has succeeded.
                journal.fork("enable authentication", operator::enableAuthentication);
            }
            health.requireStarted();
            journal.event("the cluster is ready");
            if (cluster.origin() != Origin.FOUNDED) {
                new OriginProcedure(cluster, traffic, health, journal, options.workloads(), sizes, seed.split()).run();
                states.requireEqual("before the faults");
            }
            long end = journal.now() + options.duration.toNanos();
            Nemesis nemesis = new Nemesis(cluster, health, journal, plan.faults(), Nemesis.Pace.NORMAL, seed.split());
            traffic.start(options.workloads(), sizes, seed.split());
            // Replicas join under traffic, so they usually need a snapshot.
            CompletableFuture<Void> added = journal.fork("add replicas", operator::addReplicas);
            health.require(added::isDone, 1 + options.replicas, () -> "the operator cannot " + operator.progress());
            EmptyStore emptyStore = options.deleteAll ? traffic.emptyStore(health, seed.split()) : null;
            do {
                journal.sleep(options.pause);
                nemesis.runRound();
                if (emptyStore != null && (journal.now() < end || !emptyStore.hasRun())) {
                    traffic.close();
                    emptyStore.run();
                    traffic.start(options.workloads(), sizes, seed.split());
                }
            } while (journal.now() < end || !traffic.hasRunEveryWorkload() || nemesis.hasPendingUpgrades());
        }
        health.requireIdle();
        health.requireConverged();
        if (options.origin != null) {
            states.requireEqual("after the faults");
        }
    }

    private void abortAtEndOfInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        journal.abort("the command was interrupted");
    }
}
