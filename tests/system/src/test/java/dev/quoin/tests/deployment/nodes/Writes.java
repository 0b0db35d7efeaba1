package dev.quoin.tests.deployment.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes to every member of a cluster during a procedure, and checks that no acknowledged write is lost. A file records
 * the acknowledged keys, so each check also covers all earlier procedures on that cluster.
 */
final class Writes {
    private static final String PREFIX = "/app/writes/";
    private static final int SHORT_BATCH = 5;

    /** Starting curl costs more CPU than its requests, so long batches leave more CPU for the procedure. */
    private static final int LONG_BATCH = 50;

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(4);

    private final Path record;
    private final Function<String, Member> members;

    /**
     * Creates the writers of one cluster.
     *
     * @param record the file of acknowledged keys
     * @param members returns a new client for a member's name
     */
    Writes(Path record, Function<String, Member> members) {
        this.record = record;
        this.members = members;
    }

    /** Runs a procedure that keeps the membership. */
    void during(String name, List<String> names, Runnable procedure) {
        during(name, names, names, procedure);
    }

    /** Runs a procedure. Each of the members before it and after it must acknowledge a write at that time. */
    void during(String name, List<String> before, List<String> after, Runnable procedure) {
        long started = System.nanoTime();
        Map<String, Writer> writers = Stream.concat(before.stream(), after.stream())
                .distinct()
                .collect(Collectors.toMap(member -> member, member -> new Writer(members.apply(member))));
        List<CompletableFuture<Integer>> counts = writers.values().stream()
                .map(writer -> CompletableFuture.supplyAsync(
                        writer::run, Thread.ofPlatform().daemon()::start))
                .toList();
        int count;
        try {
            before.forEach(member -> writers.get(member).awaitWriteSince(started));
            writers.values().forEach(writer -> writer.batch = LONG_BATCH);
            procedure.run();
            writers.values().forEach(writer -> writer.batch = SHORT_BATCH);
            long ended = System.nanoTime();
            after.forEach(member -> writers.get(member).awaitWriteSince(ended));
        } finally {
            writers.values().forEach(writer -> writer.batch = 0);
            count = counts.stream().mapToInt(CompletableFuture::join).sum();
        }
        List<String> acknowledged = recorded();
        for (String member : after) {
            Set<String> lost = new TreeSet<>(acknowledged);
            keys(member).forEach(lost::remove);
            assertThat(lost).as("acknowledged writes that %s lacks", member).isEmpty();
        }
        System.out.printf(
                "%s: %d writes acknowledged; all %d so far are on %s%n", name, count, acknowledged.size(), after);
    }

    /**
     * Checks that a restore keeps the writes from before the snapshot, discards a later one, and raises the revision.
     */
    void aroundRestore(List<String> names, Runnable snapshot, Runnable restore) {
        during("before the snapshot", names, () -> {});
        snapshot.run();
        String late = PREFIX + UUID.randomUUID();
        Member first = members.apply(names.getFirst());
        Poll.untilSuccess(
                "a write after the snapshot",
                Lab.TIMEOUT,
                () -> assertThat(first.put(List.of(late))).isNotEmpty());
        restore.run();
        during("after the restore", names, () -> {});
        for (String member : names) {
            assertThat(keys(member).contains(late))
                    .as("%s has a write from after the snapshot", member)
                    .isFalse();
        }
        assertThat(first.revision()).isGreaterThan(1_000_000_000);
    }

    private List<String> keys(String member) {
        return Poll.untilSuccess(
                "the keys of " + member,
                Lab.TIMEOUT,
                () -> members.apply(member).keys(PREFIX));
    }

    private synchronized void append(List<String> keys) {
        try {
            Files.write(record, keys, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized List<String> recorded() {
        try {
            return Files.readAllLines(record);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes to one member, on its own thread. */
    private final class Writer {
        private final Member member;

        /** The number of keys for each run of curl, or 0 to stop. */
        private volatile int batch = SHORT_BATCH;

        /** The time at which the latest batch with an acknowledged write began. */
        private volatile long lastSuccess = Long.MIN_VALUE;

        Writer(Member member) {
            this.member = member;
        }

        /** Returns the number of acknowledged writes. */
        int run() {
            int count = 0;
            for (int size = batch; size > 0; size = batch) {
                long began = System.nanoTime();
                String prefix = PREFIX + UUID.randomUUID() + "/";
                List<String> acknowledged = member.put(
                        IntStream.range(0, size).mapToObj(i -> prefix + i).toList());
                append(acknowledged);
                count += acknowledged.size();
                if (!acknowledged.isEmpty()) {
                    lastSuccess = began;
                }
                if (acknowledged.size() < size) {
                    LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
                }
            }
            return count;
        }

        void awaitWriteSince(long time) {
            Poll.untilSuccess(
                    "a write to " + member,
                    Lab.TIMEOUT,
                    () -> assertThat(lastSuccess).isGreaterThan(time));
        }
    }
}
