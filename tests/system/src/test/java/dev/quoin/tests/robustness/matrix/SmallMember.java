package dev.quoin.tests.robustness.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Metrics;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ProcessMemory;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A member with the smallest memory budget. The budget is explicit, so the heap cannot grow beyond it. */
final class SmallMember implements AutoCloseable {
    static final String ENCRYPTED = "encrypted";

    /** The heap is 72 MiB. An idle member keeps about 12 MiB, plus its caches and the leases and users of the test. */
    private static final long IDLE_HEAP_BYTES = 40 << 20;
    /** The container limit that the manual recommends for a budget of this size. */
    private static final long RESIDENT_MIB = 256;

    private static final String ATTACHABLE = "-XX:+StartAttachListener";

    private final NodeSpec spec;
    private final int metricsPort = Ports.free().client();
    private String transports = "";
    private @Nullable Node node;
    private @Nullable ApiClient client;

    /** @param store the name of a backend, or {@link #ENCRYPTED} */
    SmallMember(Path directory, String store) throws IOException {
        spec = NodeSpec.of(ServerProgram.underTest(), directory.resolve("data"))
                .flag("--memory", "192MiB")
                .flag("--max-txn-ops", "2000")
                .flag("--listen-metrics-urls", "http://127.0.0.1:" + metricsPort)
                .environment("QUOIN_JAVA_OPTS", ATTACHABLE);
        if (store.equals(ENCRYPTED)) {
            Path keys = directory.resolve("keys");
            Files.writeString(keys, "first " + "QUJD".repeat(10) + "QUI=\n");
            Files.setPosixFilePermissions(keys, PosixFilePermissions.fromString("rw-------"));
            // This budget disables C2, without which decryption would take most of the test's time.
            spec.flag("--encryption-key-file", keys.toString())
                    .environment("QUOIN_JAVA_OPTS", ATTACHABLE + " -XX:TieredStopAtLevel=4");
        } else {
            spec.flag("--backend", store);
        }
    }

    /** Starts the member unless it runs with this transport. */
    void serve(Transport transport) {
        if (node == null || !node.isAlive() || !transports.equals(transport.flag)) {
            close();
            transports = transport.flag;
            if (transport == Transport.GRPC_JAVA) {
                spec.flag("--listen-client-http-urls", Ports.free().clientUrl());
            } else {
                spec.without("--listen-client-http-urls");
            }
            node = spec.flag("--transport", transports).start();
            client = node.client();
        }
    }

    int port() {
        return spec.ports().client();
    }

    ApiClient client() {
        return client;
    }

    void requireAlive() {
        List<String> errors = node.log().soFar().stream()
                .filter(line -> !line.contains("\"level\":\"info\"") && !line.contains("\"level\":\"warn\""))
                .toList();
        if (!node.isAlive() || !errors.isEmpty()) {
            // Later cells get a new process.
            close();
            throw new AssertionError("the member has exited or logged an error: " + errors);
        }
    }

    /** Checks that another client can write, and can read a response of 1 MB. */
    RangeResponse requireServing() {
        ByteString key = ByteString.copyFromUtf8("probe");
        ByteString value = ByteString.copyFrom(new byte[1_000_000]);
        client.call(
                EtcdMethods.KV_PUT,
                PutRequest.newBuilder().setKey(key).setValue(value).build(),
                Message.class);
        RangeResponse read = client.call(
                EtcdMethods.KV_RANGE, RangeRequest.newBuilder().setKey(key).build(), RangeResponse.class);
        assertThat(read.getKvs(0).getValue().size()).isEqualTo(value.size());
        return read;
    }

    /** Waits until the member has released what the clients held. */
    void awaitIdle() {
        Poll.untilSuccess("the memory to come back", Duration.ofSeconds(30), () -> {
            collectGarbage();
            Metrics metrics = Metrics.of(metricsPort);
            assertThat(metrics.sum("etcd_debugging_mvcc_watch_stream_total"))
                    .as("watch streams")
                    .isZero();
            assertThat(metrics.sum("jvm_memory_used_bytes{area=\"heap\""))
                    .as("live heap")
                    .isLessThan(IDLE_HEAP_BYTES);
            return metrics;
        });
        // Only an idle member returns native memory, so this wait must not cause collections.
        Poll.untilSuccess(
                "the native memory to come back",
                Duration.ofSeconds(60),
                () -> assertThat(new ProcessMemory(node).anonymousMib())
                        .as("resident MiB")
                        .isLessThan(RESIDENT_MIB));
    }

    /** Sends the request of {@code jcmd PID GC.run}, without the cost of starting that program. */
    private void collectGarbage() throws IOException {
        try (SocketChannel jvm = SocketChannel.open(UnixDomainSocketAddress.of("/tmp/.java_pid" + node.pid()))) {
            jvm.write(ByteBuffer.wrap("1\0jcmd\0GC.run\0\0\0".getBytes(StandardCharsets.US_ASCII)));
            assertThat(Channels.newInputStream(jvm).readAllBytes()).startsWith('0');
        }
    }

    @Override
    public void close() {
        if (node != null) {
            client.close();
            node.close();
            Path.of("/tmp/.java_pid" + node.pid()).toFile().delete();
            node = null;
        }
    }
}
