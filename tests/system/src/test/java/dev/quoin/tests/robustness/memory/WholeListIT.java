package dev.quoin.tests.robustness.memory;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ProcessMemory;
import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.robustness.BigStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a client receives a complete list even if the list exceeds the node's memory budget for responses. Prints
 * the node's memory use before, during and after the list.
 *
 * <p>{@code -Dquoin.whole.keys=1000000 -Dquoin.whole.rest=30 -Dquoin.whole.answers=284MiB
 * -Dquoin.jvm.args=-XX:MaxDirectMemorySize=2g} lists 1 million keys with the default budget, and lets the node idle for
 * 30 s before measuring.
 */
class WholeListIT {
    private static final int KEYS = Integer.getInteger("quoin.whole.keys", 40_000);
    private static final Duration REST = Duration.ofSeconds(Integer.getInteger("quoin.whole.rest", 0));
    private static final String ANSWERS = System.getProperty("quoin.whole.answers", "4MiB");

    @TempDir
    Path directory;

    @Test
    void listLargerThanResponseBudgetArrivesComplete() throws InterruptedException {
        NodeSpec spec = NodeSpec.of(ServerProgram.underTest(), directory.resolve("data"))
                .withBothCompilers()
                .flag("--quota-backend-bytes", Long.toString(8L << 30))
                .environment("QUOIN_GRPC_MAX_LARGE_RESPONSES", ANSWERS);
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            ProcessMemory memory = new ProcessMemory(node);
            BigStore.fill(client, KEYS);
            LockSupport.parkNanos(REST.toNanos());
            long filled = memory.residentMib();
            memory.resetPeak();
            RangeRequest everything = RangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("big/"))
                    .setRangeEnd(ByteString.copyFromUtf8("big0"))
                    .build();
            long began = System.nanoTime();
            long bytes = WholeList.bytes(node.ports(), everything);
            double seconds = (System.nanoTime() - began) / 1e9;
            long peak = memory.peakMib();
            LockSupport.parkNanos(REST.toNanos());
            System.out.printf(
                    "%s: %d keys, resident %d MiB; a list of %d MB in %.1f s, at most %d MiB; %d MiB afterwards%n",
                    spec.program(), KEYS, filled, bytes / 1_000_000, seconds, peak, memory.residentMib());
            assertThat(bytes).isGreaterThan((long) KEYS * BigStore.VALUE_BYTES);
        }
    }
}
