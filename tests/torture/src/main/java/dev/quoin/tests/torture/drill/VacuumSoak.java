package dev.quoin.tests.torture.drill;

import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.tests.torture.cluster.Cluster;
import dev.quoin.tests.torture.cluster.Incarnation;
import dev.quoin.tests.torture.cluster.Journal;
import dev.quoin.tests.torture.cluster.Member;
import dev.quoin.tests.torture.service.Postgres;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

/** Writes at a fixed rate while PostgreSQL freezes its tables, checks the table's size, and reports the latency. */
public final class VacuumSoak {
    private static final int KEYS = 1000;
    private static final String VALUE = "v".repeat(1024);
    private static final int MIN_INTERVALS = 10;
    private static final int INTERVALS_PER_VACUUM = 5;
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    /**
     * The puts after which the table has reached its steady size. Members retain 5,000 records and trim every 10,000.
     * Autovacuum needs more than 10,000 dead rows, which can take two trims, and checks only once per minute.
     */
    private static final int BASELINE_PUTS = 40_000;

    /** A table that never reuses space reaches 3 times the size that it had after a third of the run. */
    private static final double MAX_GROWTH = 1.75;

    private final Cluster cluster;
    private final Journal journal;
    private final int rate;
    private long revision;

    private record Sample(int puts, long kibibytes) {}

    /** Prepares a run with {@code rate} puts per second, on a cluster that has no machines yet. */
    public VacuumSoak(Cluster cluster, Journal journal, int rate) {
        this.cluster = cluster;
        this.journal = journal;
        this.rate = rate;
    }

    /** Runs intervals of about 1 minute, or shorter ones if there would be too few. */
    public void run(Duration duration) {
        start();
        Postgres database = cluster.service(Postgres.class);
        long intervals = Math.max(MIN_INTERVALS, duration.toMinutes());
        List<Sample> samples = new ArrayList<>();
        for (long interval = 1; interval <= intervals; interval++) {
            boolean freezes = interval % INTERVALS_PER_VACUUM == 0;
            CompletableFuture<Void> vacuum = journal.fork("vacuum", () -> {
                if (freezes) {
                    database.sql("VACUUM FREEZE");
                }
            });
            long[] nanos = write(duration.dividedBy(intervals));
            vacuum.join();
            long kibibytes = Long.parseLong(database.sql("SELECT pg_total_relation_size('quoin_log') / 1024"));
            journal.maximum("largest table, KiB", kibibytes);
            journal.event(String.format(
                    Locale.ROOT,
                    "table %d KiB, %s rows, %d puts, p50 %.1f ms, p99 %.1f ms, max %.1f ms%s",
                    kibibytes,
                    database.sql("SELECT count(*) FROM quoin_log"),
                    nanos.length,
                    nanos[nanos.length / 2] / 1e6,
                    nanos[nanos.length * 99 / 100] / 1e6,
                    nanos[nanos.length - 1] / 1e6,
                    freezes ? ", VACUUM FREEZE" : ""));
            samples.add(new Sample(nanos.length, kibibytes));
            compact();
        }
        checkSize(samples);
    }

    private void checkSize(List<Sample> samples) {
        List<Sample> early = samples.subList(0, samples.size() / 3);
        int puts = early.stream().mapToInt(Sample::puts).sum();
        if (early.size() < INTERVALS_PER_VACUUM || puts < BASELINE_PUTS) {
            journal.event("the table's size was not checked: that needs 15 minutes and " + 3 * BASELINE_PUTS + " puts");
            return;
        }
        journal.maximum("largest table in the first third, KiB", largest(early));
        journal.require(
                (double) largest(samples) / (double) largest(early) <= MAX_GROWTH,
                () -> "the table grew from " + largest(early) + " KiB to " + largest(samples) + " KiB");
    }

    private static long largest(List<Sample> samples) {
        return samples.stream().mapToLong(Sample::kibibytes).max().orElseThrow();
    }

    private void start() {
        cluster.createMachines();
        cluster.useDefaultMaintenance();
        cluster.bootstrap();
        long deadline = journal.now() + START_TIMEOUT.toNanos();
        for (Member member : cluster.members()) {
            while (member.tryPut("health", "", Incarnation.TIMEOUT).isEmpty()) {
                journal.require(journal.now() < deadline, () -> member + " is unavailable after the first start");
                journal.sleep(Duration.ofMillis(250));
            }
        }
    }

    /** Sends one put at a time, and returns the sorted latencies of at least one put. */
    private long[] write(Duration time) {
        List<Member> members = cluster.members();
        LongStream.Builder latencies = LongStream.builder();
        long start = journal.now();
        for (int i = 0; i == 0 || journal.now() - start < time.toNanos(); i++) {
            Member member = members.get(i % members.size());
            long sent = journal.now();
            Optional<PutResponse> response = member.tryPut("soak/" + i % KEYS, VALUE, Incarnation.TIMEOUT);
            latencies.add(journal.now() - sent);
            journal.count(response.isPresent() ? "succeeded KV_PUT" : "failed KV_PUT", 1);
            journal.require(response.isPresent(), () -> "a put on " + member + " failed; history.log has the error");
            response.ifPresent(put -> revision = put.getHeader().getRevision());
            journal.sleep(Duration.ofNanos(start + (i + 1L) * 1_000_000_000 / rate - journal.now()));
        }
        return latencies.build().sorted().toArray();
    }

    private void compact() {
        CompactionRequest request =
                CompactionRequest.newBuilder().setRevision(revision).build();
        cluster.members().getFirst().process().orElseThrow().call(EtcdMethods.KV_COMPACT, request, Message.class);
    }
}
