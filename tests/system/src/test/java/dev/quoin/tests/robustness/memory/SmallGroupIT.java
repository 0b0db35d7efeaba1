package dev.quoin.tests.robustness.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.robustness.BigStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a node with 100,000 keys in a 256 MB cgroup. The workload consists of put bursts, full lists, watches, leases
 * and compactions. The node must reject the requests that do not fit in memory. It must not trigger the OOM killer or
 * lose a key. Only root can create the cgroup.
 *
 * <p>{@code -Dquoin.memory.seconds=600} sets the duration. {@code -Dquoin.memory.group=512} sets the limit in MB.
 */
class SmallGroupIT {

    private static final int GROUP_MB = Integer.getInteger("quoin.memory.group", 256);
    private static final int KEYS = Integer.getInteger("quoin.memory.keys", 100_000);
    private static final Duration TIME = Duration.ofSeconds(Integer.getInteger("quoin.memory.seconds", 10));

    @TempDir
    Path directory;

    @Test
    void refusesInsteadOfBeingKilled() throws InterruptedException {
        Optional<ControlGroup> made = ControlGroup.create(GROUP_MB);
        assumeTrue(made.isPresent(), ControlGroup.NOT_ALLOWED);
        ServerProgram program = ServerProgram.underTest();
        try (ControlGroup group = made.get()) {
            Path launcher = group.launcher(directory, program.executable());
            NodeSpec spec = NodeSpec.of(new ServerProgram(program.kind(), launcher), directory.resolve("data"));
            try (Node node = spec.start();
                    ApiClient client = node.client()) {
                BigStore.fill(client, KEYS);
                MixedWorkload load = new MixedWorkload(node.ports());
                load.run(TIME);
                assertThat(group.killed())
                        .as("processes that the kernel killed")
                        .isZero();
                assertThat(node.isAlive())
                        .as("the node is alive:\n" + node.logTail())
                        .isTrue();
                System.out.printf(
                        "%s in %d MB for %s: %s; %d MiB at the end%n",
                        program, GROUP_MB, TIME, load.report(), group.anonymousMib());
                assertThat(load.errors())
                        .as("errors other than RESOURCE_EXHAUSTED:\n" + node.logTail())
                        .isEmpty();
                assertThat(load.listed()).as("lists of everything").isPositive();
                assertThat(count(client)).isEqualTo(KEYS);
            }
        }
    }

    private static long count(ApiClient client) {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("big/"))
                .setRangeEnd(ByteString.copyFromUtf8("big0"))
                .setCountOnly(true)
                .build();
        return client.call(EtcdMethods.KV_RANGE, request, RangeResponse.class).getCount();
    }
}
