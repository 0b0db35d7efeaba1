package dev.quoin.tests.torture;

import dev.quoin.tests.torture.cluster.Cluster;
import dev.quoin.tests.torture.cluster.Diagnostics;
import dev.quoin.tests.torture.cluster.Journal;
import dev.quoin.tests.torture.fault.Nemesis;
import dev.quoin.tests.torture.machine.Shell;
import dev.quoin.tests.torture.traffic.Health;
import dev.quoin.tests.torture.traffic.Traffic;
import dev.quoin.tests.torture.traffic.Workload;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;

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
        plan.omitted().forEach((fault, what) -> journal.event("leaving out " + fault + ", which needs " + what));
        journal.fork("wait for interruption", this::abortAtEndOfInput);
        journal.guard(this::runCluster);
        if (journal.failure().isEmpty()) {
            Shell.run("cd \"$1\" && rm -rf m?.img m?.volume m?.data m?.clock log.data", directory);
        }
        journal.close();
        Report report = new Report(journal, options.seed, arguments, directory);
        Files.writeString(directory.resolve("report.txt"), report.full());
        System.out.print(report.summary());
        return journal.failure().map(failure -> failure.violation() ? 1 : 2).orElse(0);
    }

    private void runCluster() {
        try (Cluster cluster = new Cluster(plan.setup(directory), journal)) {
            journal.guard(() -> test(cluster));
            if (journal.failure().isPresent()) {
                Diagnostics.save(cluster, directory, journal);
            }
        }
    }

    private void test(Cluster cluster) {
        SplittableRandom seed = new SplittableRandom(options.seed);
        cluster.start();
        Traffic traffic = new Traffic(cluster, journal);
        Health health = traffic.health(options.availability);
        try (traffic) {
            health.requireStarted();
            journal.event("the cluster is ready");
            long end = journal.now() + options.duration.toNanos();
            Nemesis nemesis = new Nemesis(cluster, health, journal, plan.faults(), seed.split());
            traffic.start(
                    EnumSet.copyOf(options.traffic),
                    new Workload.Sizes(options.rate, options.largeMegabytes, options.leases),
                    seed.split());
            do {
                journal.sleep(options.pause);
                nemesis.runRound();
            } while (journal.now() < end || !traffic.hasRunEveryWorkload());
        }
        health.requireIdle();
        health.requireConverged();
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
