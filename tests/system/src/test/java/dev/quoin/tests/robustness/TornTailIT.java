package dev.quoin.tests.robustness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.History;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Seeds;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills a node and zeroes some of the log sectors that hold its last puts. The test treats those puts as
 * unacknowledged. After a restart, the node must repair the log's tail, log a message about the repair, and have all
 * earlier puts.
 *
 * <p>The options are {@code -Dquoin.torn.rounds=…} and {@code -Dquoin.torn.seed=…}.
 */
@Tag("gate")
class TornTailIT {

    private static final int ROUNDS = Integer.getInteger("quoin.torn.rounds", 4);
    private static final long SEED = Seeds.of("quoin.torn.seed");

    @TempDir
    Path directory;

    private final History history = new History();

    @Test
    void repairsAndLogsTornTail() throws InterruptedException, IOException {
        System.out.println("rounds of torn tails: " + ROUNDS + ", -Dquoin.torn.seed=" + SEED);
        Random random = new Random(SEED);
        NodeSpec spec = NodeSpec.of(ServerProgram.underTest(), directory.resolve("data"));
        for (int round = 1; round <= ROUNDS; round++) {
            tearOnce(spec, "t" + round, random);
        }
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            history.verifyAll(client);
        }
    }

    private void tearOnce(NodeSpec spec, String round, Random random) throws InterruptedException, IOException {
        TornTail before;
        TornTail after;
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            new Putter(client, history, round, random).put(50, count -> {});
            before = TornTail.of(spec);
            // Ignore the acknowledgments of these puts, so that the history allows them to be lost.
            new Putter(client, history.ignoringAcknowledgments(), round + "-lost", random).put(20, count -> {});
            node.kill();
            after = TornTail.of(spec);
        }
        long lost = after.tear(before, random);
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            String line = TornTail.repairs(node)
                    .orElseThrow(
                            () -> new AssertionError("the repair of the torn tail was not logged\n" + node.logTail()));
            System.out.println(round + ": lost " + lost + " bytes; " + line);
            if (spec.program().isQuoin()) {
                assertThat(line).contains(after.segment().getFileName().toString());
            }
            history.verify(client);
        }
    }
}
