package dev.quoin.tests.cluster.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.testkit.auth.Authority;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.Seeds;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs generated operator sequences on etcd and on Quoin. If an etcd member serves after a step, the Quoin member must
 * serve too, or Quoin must have refused the step and still serve.
 *
 * <p>Starts take most of the CPU time, so up to 5 consecutive seeds share a cluster if it can be tidied between them.
 * To repeat a failure, begin at the preceding multiple of 5.
 *
 * <p>The system properties begin with {@code quoin.operations}: {@code .sequences} is the number of sequences,
 * {@code .seed} is the seed of the first, {@code .parallel} is the number that run at once, and {@code .distribution}
 * selects another Quoin distribution.
 */
class OperationsIT {
    private static final long SEED = Seeds.of("quoin.operations.seed");
    private static final int SEQUENCES = Integer.getInteger("quoin.operations.sequences", 10);
    private static final int PARALLEL = Integer.getInteger("quoin.operations.parallel", 3);

    @TempDir
    Path directory;

    @Test
    void servesWheneverEtcdDoes() throws IOException {
        Optional<Peer> etcd = Peer.findOfServedVersion();
        assumeTrue(etcd.isPresent(), Peer.tooOld());
        Authority authority = Authority.named("ca");
        Files.writeString(directory.resolve("ca.crt"), authority.pem());
        authority.certificate("member").hosts("127.0.0.1").issue().write(directory, "member");

        try (ExecutorService threads = Executors.newFixedThreadPool(PARALLEL)) {
            List<CompletableFuture<List<Sequence>>> runs = LongStream.range(SEED, SEED + SEQUENCES)
                    .mapToObj(Sequence::generate)
                    .collect(Collectors.groupingBy(Sequence::group, TreeMap::new, Collectors.toList()))
                    .values()
                    .stream()
                    .map(group -> CompletableFuture.supplyAsync(
                            () -> run(group, etcd.orElseThrow().server()), threads))
                    .toList();
            assertThat(runs.stream().flatMap(run -> run.join().stream()))
                    .as("failed sequences; the output has their differences and logs")
                    .isEmpty();
        }
    }

    /** Prints the result of each sequence, and returns those that have failed. */
    private List<Sequence> run(List<Sequence> group, ServerProgram etcd) {
        List<Sequence> failed = new ArrayList<>();
        Deque<Sequence> pending = new ArrayDeque<>(group);
        while (!pending.isEmpty()) {
            Path data = directory.resolve(Long.toString(pending.getFirst().seed()));
            try {
                replay(record(pending, etcd, data.resolve("etcd")), pending, etcd, data.resolve("quoin"));
            } catch (AssertionError | RuntimeException e) {
                failed.add(pending.removeFirst());
                System.out.println(failed.getLast() + ": FAILED " + e);
            }
            // Each member preallocates its log, so many clusters would fill the volume.
            new Command(List.of("rm", "-rf", data.toString()))
                    .run("", Comparison.TIMEOUT)
                    .expectSuccess();
        }
        return failed;
    }

    /** Records as many sequences as one etcd cluster lasts for. */
    private List<Comparison> record(Deque<Sequence> pending, ServerProgram etcd, Path data) {
        List<Comparison> recorded = new ArrayList<>();
        try (var cluster =
                new OperatedCluster(i -> etcd, pending.getFirst().tls(), data, directory, Comparison.BRIEF)) {
            cluster.start();
            for (Sequence sequence : pending) {
                if (!recorded.isEmpty() && !recorded.getLast().reuse(cluster)) {
                    break;
                }
                recorded.add(new Comparison(sequence));
                recorded.getLast().record(cluster);
            }
        }
        return recorded;
    }

    /** Replays as many sequences as one cluster lasts for, and removes them from {@code pending}. */
    private void replay(List<Comparison> recorded, Deque<Sequence> pending, ServerProgram etcd, Path data) {
        String distribution = System.getProperty("quoin.operations.distribution");
        ServerProgram quoin =
                distribution == null ? ServerProgram.underTest() : ServerProgram.quoin(Path.of(distribution));
        Sequence first = pending.getFirst();
        try (var cluster = new OperatedCluster(
                i -> i < first.etcdMembers() ? etcd : quoin, first.tls(), data, directory, Comparison.TIMEOUT)) {
            cluster.start();
            for (int i = 0;
                    i < recorded.size() && (i == 0 || recorded.get(i - 1).reuse(cluster));
                    i++) {
                String summary = recorded.get(i).replay(cluster);
                System.out.println(pending.removeFirst() + ": " + summary);
            }
        }
    }
}
