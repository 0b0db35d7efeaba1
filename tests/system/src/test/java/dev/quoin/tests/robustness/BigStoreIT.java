package dev.quoin.tests.robustness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.harness.Table;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a small heap suffices for a large store, and that a restart does not scan the data. Prints the time from
 * process start to the first linearizable read. The test measures this time for an empty store, for a full store after
 * SIGTERM, and for a full store after SIGKILL.
 *
 * <p>The long form has at least 1 million keys: {@code -Dquoin.bigstore.keys=1000000 -Dquoin.bigstore.runs=5}. For
 * reference, 10 million keys with 256-byte values fit in a 512 MiB heap and 1430 MiB of resident memory.
 *
 * <ul>
 *   <li>{@code -Dquoin.bigstore.keys} sets the key count, and {@code -Dquoin.bigstore.value} sets the value size.
 *   <li>{@code -Dquoin.bigstore.runs} sets the number of restarts, and {@code -Dquoin.bigstore.heap} sets the heap
 *       size.
 *   <li>{@code -Dquoin.bigstore.resident} fails the test if peak resident memory exceeds this many MiB. The default is
 *       1024, or 1536 in the long form.
 *   <li>{@code -Dquoin.bigstore.bar=2} fails the test if the median restart after SIGTERM takes more than twice as long
 *       with a full store as with an empty store. This is the default in the long form, and 0 disables the check. The
 *       restart after SIGKILL has no time limit. That restart replays unsynced entries, so its duration depends on
 *       recent writes, not on the store size.
 * </ul>
 */
class BigStoreIT {

    private static final int KEYS = Integer.getInteger("quoin.bigstore.keys", 20_000);
    private static final boolean LONG_FORM = KEYS >= 1_000_000;
    private static final int PUTS_BEFORE_KILL = Math.min(KEYS, 10_000);
    private static final int RUNS = Integer.getInteger("quoin.bigstore.runs", 2);
    private static final String HEAP = System.getProperty("quoin.bigstore.heap", "256m");
    private static final long RESIDENT = Long.getLong("quoin.bigstore.resident", LONG_FORM ? 1536 : 1024);
    private static final double BAR =
            Double.parseDouble(System.getProperty("quoin.bigstore.bar", LONG_FORM ? "2" : "0"));

    @TempDir
    Path directory;

    private final Table table = new Table(
            "run", "empty [s]", "full, after SIGTERM [s]", "ratio", "full, after SIGKILL [s]", "ratio", "peak [MiB]");
    private final List<Double> afterTerminate = new ArrayList<>();
    private final List<Double> afterKill = new ArrayList<>();

    @Test
    void largeStoreRestartsAsFastAsEmptyStore() throws InterruptedException {
        NodeSpec empty = spec("empty");
        NodeSpec full = spec("full");
        fill(full);
        empty.start().terminate();
        for (int run = 1; run <= RUNS; run++) {
            measure(run, empty, full);
        }
        table.row("median", "", "", ratio(median(afterTerminate)), "", ratio(median(afterKill)), "");
        table.print(full.program() + ": from exec to the first linearizable read, " + KEYS + " keys of "
                + BigStore.VALUE_BYTES + " B, heap " + HEAP);
        if (BAR > 0) {
            assertThat(median(afterTerminate)).isLessThan(BAR);
        }
    }

    private static void fill(NodeSpec full) throws InterruptedException {
        try (Node node = full.start();
                ApiClient client = node.client()) {
            long began = System.nanoTime();
            BigStore.fill(client, KEYS);
            System.out.printf(
                    "%d keys of %d B put in %.1f s, resident %d MiB, at most %d MiB%n",
                    KEYS, BigStore.VALUE_BYTES, seconds(began), BigStore.residentMib(node), BigStore.peakMib(node));
            BigStore.verify(client, KEYS);
            checkMemory(node);
            assertThat(node.terminate()).as("exit code after SIGTERM").isIn(0, 143);
        }
    }

    private void measure(int run, NodeSpec empty, NodeSpec full) throws InterruptedException {
        double nothing = start(empty, false).seconds();
        Restart terminated = start(full, true);
        Restart killed = start(full, false);
        afterTerminate.add(terminated.seconds() / nothing);
        afterKill.add(killed.seconds() / nothing);
        table.row(
                Integer.toString(run),
                ratio(nothing),
                ratio(terminated.seconds()),
                ratio(terminated.seconds() / nothing),
                ratio(killed.seconds()),
                ratio(killed.seconds() / nothing),
                Long.toString(killed.peakMib()));
    }

    private static void checkMemory(Node node) {
        assertThat(BigStore.peakMib(node)).as("peak resident MiB").isBetween(1L, RESIDENT);
    }

    private record Restart(double seconds, long peakMib) {}

    /**
     * Starts a node, times its first read, and stops it. If {@code kill} is true, puts more keys and then kills the
     * node, so that the next start must replay those puts from the log.
     */
    private static Restart start(NodeSpec spec, boolean kill) throws InterruptedException {
        long began = System.nanoTime();
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            long count = BigStore.read(client);
            double seconds = seconds(began);
            if (count > 0) {
                BigStore.verify(client, KEYS);
            }
            Restart restart = new Restart(seconds, BigStore.peakMib(node));
            checkMemory(node);
            if (kill) {
                BigStore.fill(client, PUTS_BEFORE_KILL);
                node.kill();
            } else {
                node.terminate();
            }
            return restart;
        }
    }

    private NodeSpec spec(String dataDir) {
        return NodeSpec.of(ServerProgram.underTest(), directory.resolve(dataDir))
                .flag("--quota-backend-bytes", Long.toString(64L << 30))
                .environment("QUOIN_JAVA_OPTS", "-Xmx" + HEAP);
    }

    private static double seconds(long began) {
        return (System.nanoTime() - began) / 1e9;
    }

    private static double median(List<Double> values) {
        List<Double> sorted = new ArrayList<>(values);
        Collections.sort(sorted);
        return sorted.get(sorted.size() / 2);
    }

    private static String ratio(double value) {
        return String.format("%.2f", value);
    }
}
