package dev.quoin.tests.robustness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.History;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Seeds;
import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.harness.StoppedProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Suspends a node at a random point under load and copies its data directory, like a volume snapshot. A node started
 * from the copy must have every write that was acknowledged before the copy.
 *
 * <p>{@code -Dquoin.copies.rounds=50} sets the number of rounds per backend. {@code -Dquoin.copies.seed=…} repeats a
 * run's random choices.
 */
class StoppedCopyIT {

    private static final int ROUNDS = Integer.getInteger("quoin.copies.rounds", 2);
    private static final long SEED = Seeds.of("quoin.copies.seed");
    private static final int PUTS = 600;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final History history = new History();
    private final Random random = new Random(SEED);

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"rocksdb", "lmdb", "mapdb"})
    void copiesContainAcknowledgedPuts(String backend) throws InterruptedException {
        ServerProgram program = ServerProgram.underTest();
        assumeTrue(program.isQuoin() || backend.equals("rocksdb"), "etcd has one backend");
        System.out.println("copies of " + backend + ": " + ROUNDS + ", -Dquoin.copies.seed=" + SEED);
        try (Node node = spec(program, "data", backend).start();
                ApiClient client = node.client()) {
            for (int round = 1; round <= ROUNDS; round++) {
                History before = copy(node, client, round);
                check(spec(program, "copy" + round, backend), before, round);
            }
            history.verifyAll(client);
        }
    }

    private NodeSpec spec(ServerProgram program, String data, String backend) {
        NodeSpec spec = NodeSpec.of(program, directory.resolve(data));
        return program.isQuoin() ? spec.flag("--backend", backend) : spec;
    }

    /**
     * Copies the data directory under load, and returns the history as it was at the time of the copy. After the copy,
     * the load runs to completion.
     */
    private History copy(Node node, ApiClient client, int round) throws InterruptedException {
        int stopAfter = 1 + random.nextInt(PUTS - 100);
        CountDownLatch reached = new CountDownLatch(stopAfter);
        Putter putter = new Putter(client, history, "r" + round, new Random(random.nextLong()));
        Thread load = Thread.ofPlatform().name("load").start(() -> put(putter, reached));
        assertThat(reached.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .as(stopAfter + " answers\n" + node.logTail())
                .isTrue();
        History before;
        try (var _ = StoppedProcess.of(node)) {
            Path copy = directory.resolve("copy" + round);
            new Command(List.of("cp", "-a", node.spec().dataDir().toString(), copy.toString()))
                    .run("", TIMEOUT)
                    .expectSuccess();
            assertThat(Files.isDirectory(copy.resolve("member"))).isTrue();
            before = history.soFar();
        }
        load.join(TIMEOUT);
        assertThat(load.isAlive()).as("load is still running after the timeout").isFalse();
        return before;
    }

    private static void put(Putter putter, CountDownLatch reached) {
        try {
            putter.put(PUTS, count -> reached.countDown());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void check(NodeSpec copy, History before, int round) {
        try (Node node = copy.start();
                ApiClient client = node.client()) {
            int unacknowledged = before.verify(client);
            before.verifyAll(client);
            System.out.printf(
                    "round %2d: %5d acknowledged puts are in the copy, and %2d unacknowledged ones%n",
                    round, before.acknowledgedCount(), unacknowledged);
        }
    }
}
