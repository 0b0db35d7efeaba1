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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes to every member of a cluster during a procedure, and checks that no acknowledged write is lost. A file records
 * the acknowledged keys, so each check also covers all earlier procedures on that cluster.
 */
final class Writes {
    private static final String PREFIX = "/app/writes/";
    private static final int BATCH = 25;
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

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
        AtomicBoolean stop = new AtomicBoolean();
        Map<String, Integer> counts = new ConcurrentHashMap<>();
        List<CompletableFuture<Void>> writers = Stream.concat(before.stream(), after.stream())
                .distinct()
                .map(member ->
                        CompletableFuture.runAsync(() -> write(member, counts, stop), Thread.ofPlatform().daemon()::start))
                .toList();
        try {
            awaitWrites(before, counts);
            procedure.run();
            awaitWrites(after, counts);
        } finally {
            stop.set(true);
            writers.forEach(CompletableFuture::join);
        }
        List<String> acknowledged = recorded();
        for (String member : after) {
            Set<String> lost = new TreeSet<>(acknowledged);
            keys(member).forEach(lost::remove);
            assertThat(lost).as("acknowledged writes that %s lacks", member).isEmpty();
        }
        int count = counts.values().stream().mapToInt(Integer::intValue).sum();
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
                "the keys of " + member, Lab.TIMEOUT, () -> members.apply(member).keys(PREFIX));
    }

    private void write(String name, Map<String, Integer> counts, AtomicBoolean stop) {
        Member member = members.apply(name);
        while (!stop.get()) {
            String batch = PREFIX + UUID.randomUUID() + "/";
            List<String> acknowledged =
                    member.put(IntStream.range(0, BATCH).mapToObj(i -> batch + i).toList());
            append(acknowledged);
            counts.merge(name, acknowledged.size(), Integer::sum);
            if (acknowledged.size() < BATCH) {
                LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
            }
        }
    }

    /** Waits for more than one batch from each member, because the current batch may have begun earlier. */
    private static void awaitWrites(List<String> names, Map<String, Integer> counts) {
        Map<String, Integer> start = Map.copyOf(counts);
        for (String name : names) {
            Poll.untilSuccess(
                    "writes to " + name,
                    Lab.TIMEOUT,
                    () -> assertThat(counts.getOrDefault(name, 0)).isGreaterThan(start.getOrDefault(name, 0) + BATCH));
        }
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
}
