package dev.quoin.tests.scale.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Table;
import dev.quoin.tests.scale.Cluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs every {@link Activity} against three members, and checks that no {@link Resource} grows. The members use the
 * production JVM options and are never restarted, because a restart would hide a leak.
 *
 * <ul>
 *   <li>{@code -Dquoin.soak.seconds} sets the duration. The long form is 7200. A run of less than 3600 judges only
 *       threads and descriptors other than data files, because it is too short for a full warm-up.
 *   <li>{@code -Dquoin.soak.rate} sets the client operations per second.
 *   <li>{@code -Dquoin.soak.output} sets the directory for the samples, the plot, class histograms and member logs.
 * </ul>
 */
@EnabledOnOs(OS.LINUX)
class SoakIT {
    private static final Duration DURATION = Duration.ofSeconds(Long.getLong("quoin.soak.seconds", 10));
    private static final int RATE = Integer.getInteger("quoin.soak.rate", 20);
    private static final Path OUTPUT = Path.of(System.getProperty("quoin.soak.output", "target/soak"));

    private static final Duration FULL_WARM_UP = Duration.ofMinutes(20);
    private static final Duration WARM_UP =
            Duration.ofSeconds(Math.min(FULL_WARM_UP.toSeconds(), DURATION.toSeconds() / 3));
    /** The time for one round of the operator and one sample. */
    private static final Duration ROUND = Duration.ofSeconds(Math.clamp(DURATION.toSeconds() / 6, 2, 60));
    /** The additional time that a slow machine gets to complete every activity. */
    private static final Duration OVERTIME = Duration.ofMinutes(5);

    private final Tally tally = new Tally();

    @TempDir
    Path directory;

    @Test
    void resourceUseStaysFlat() throws Exception {
        Recording recording = new Recording(OUTPUT, WARM_UP);
        try (Cluster cluster = new Cluster(
                directory, "http", SoakIT::configure, ports -> new ApiClient(ports, Clients.CALL_TIMEOUT))) {
            try {
                cluster.awaitReady();
                Set<Activity> missing = run(cluster, recording);
                List<Trend> trends = Trend.of(recording.samples(), WARM_UP);
                print(trends);
                assertAll(
                        () -> assertThat(missing)
                                .as("activities without a success in the second half")
                                .isEmpty(),
                        () -> System.out.println("Hashes agree at revision " + cluster.assertEqualHashes()),
                        () -> assertThat(trends)
                                .filteredOn(trend -> isJudged(trend) && trend.grows())
                                .as("growing resources; see %s", OUTPUT.toAbsolutePath())
                                .isEmpty());
            } finally {
                tally.print();
                cluster.writeLogs(OUTPUT);
            }
        }
    }

    /**
     * Scales down the sizes that a low rate would take hours to fill. The default rate writes about 65 MiB during the
     * full warm-up. With these flags, the log reaches its limit after about 30 MiB, and RocksDB compacts the history
     * after about every 20 MiB. A lower rate would move that growth into the judged part of the run.
     */
    private static void configure(NodeSpec spec) {
        spec.withBothCompilers()
                .flag("--memory", "1GiB")
                .flag("--snapshot-count", "1000")
                .flag("--snapshot-catchup-entries", "500")
                .flag("--raft-segment-bytes", "4MiB")
                .flag("--store-sync-bytes", "1MiB")
                .flag("--rocksdb-block-cache-size", "32MiB")
                .flag("--rocksdb-memtable-total-size", "8MiB")
                .flag("--rocksdb-memtable-size", "4MiB")
                .flag("--rocksdb-file-size", "4MiB");
    }

    /** Runs the workload, and returns the activities that did not succeed in its second half. */
    private Set<Activity> run(Cluster cluster, Recording recording) throws IOException, InterruptedException {
        Operator operator = new Operator(cluster, tally);
        long start = System.nanoTime();
        long halfTime = start + DURATION.toNanos() / 2;
        try (Clients clients = new Clients(cluster.ports(), RATE, tally)) {
            while (true) {
                long roundStart = System.nanoTime();
                operator.runRound();
                Thread.sleep(ROUND.minus(since(roundStart)));
                clients.checkRunning();
                Duration elapsed = since(start);
                recording.sample(cluster, elapsed);
                Set<Activity> missing = tally.missingSince(halfTime);
                if (elapsed.compareTo(missing.isEmpty() ? DURATION : DURATION.plus(OVERTIME)) >= 0) {
                    return missing;
                }
            }
        }
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    private static boolean isJudged(Trend trend) {
        return WARM_UP.equals(FULL_WARM_UP) || !trend.resource().fillsSlowly;
    }

    private static void print(List<Trend> trends) {
        Table table = new Table("member", "resource", "early", "late", "limit", "verdict");
        for (Trend trend : trends) {
            String verdict = trend.grows() ? "grows" : "flat";
            table.row(
                    trend.member(),
                    trend.resource().title,
                    format(trend.early()),
                    format(trend.late()),
                    format(trend.limit()),
                    isJudged(trend) ? verdict : "run too short");
        }
        table.print("Medians of the first and last third after a warm-up of " + WARM_UP.toSeconds() + " s");
    }

    private static String format(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }
}
