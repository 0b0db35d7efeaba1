package dev.quoin.tests.robustness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.History;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Seeds;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills a node at a random point during 1,000 puts. After a restart, every acknowledged put must exist at its revision,
 * and no revision may be assigned twice.
 *
 * <p>{@code -Dquoin.kill.rounds=50} sets the number of rounds. {@code -Dquoin.kill.seed=…} repeats a run's random
 * choices.
 */
@Tag("gate")
class KillIT {

    private static final int PUTS = 1000;
    private static final long LONGEST_DELAY_NANOS = 5_000_000;
    private static final int ROUNDS = Integer.getInteger("quoin.kill.rounds", 5);
    private static final long SEED = Seeds.of("quoin.kill.seed");

    @TempDir
    Path directory;

    private final History history = new History();

    @Test
    void acknowledgedPutsSurviveKill() throws InterruptedException {
        System.out.println("rounds of kill -9: " + ROUNDS + ", -Dquoin.kill.seed=" + SEED);
        Random random = new Random(SEED);
        NodeSpec spec = NodeSpec.of(ServerProgram.underTest(), directory.resolve("data"))
                .withBothCompilers();
        for (int round = 1; round <= ROUNDS; round++) {
            killOnce(spec, round, random);
        }
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            history.verifyAll(client);
        }
        System.out.println(
                "acknowledged in all: " + history.acknowledgedCount() + ", all present at distinct revisions");
    }

    private void killOnce(NodeSpec spec, int round, Random random) throws InterruptedException {
        int unacknowledged;
        int acknowledged;
        int killAt = 1 + random.nextInt(PUTS);
        long later = random.nextLong(LONGEST_DELAY_NANOS);
        boolean torn;
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            torn = TornTail.repairs(node).isPresent();
            unacknowledged = history.verify(client);
            Putter putter = new Putter(client, history, "r" + round, random);
            acknowledged = putter.put(PUTS, count -> {
                if (count == killAt) {
                    killLater(node, later);
                }
            });
            node.awaitEnd();
            assertThat(acknowledged).isGreaterThanOrEqualTo(killAt);
        }
        System.out.printf(
                "round %2d: found %2d unacknowledged puts%s; killed after %4d of %d responses, %4d arrived%n",
                round, unacknowledged, torn ? " and a torn tail" : "", killAt, PUTS, acknowledged);
    }

    /** Kills the node after a delay. Without the delay, every kill would come right after a log sync. */
    private static void killLater(Node node, long nanos) {
        Thread.ofPlatform().daemon().name("kill").start(() -> {
            LockSupport.parkNanos(nanos);
            node.killWithoutWaiting();
        });
    }
}
