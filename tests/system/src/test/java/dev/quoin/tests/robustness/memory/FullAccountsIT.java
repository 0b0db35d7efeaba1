package dev.quoin.tests.robustness.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.lock.LockRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.DeleteRangeResponse;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.protocol.rpc.WatchResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.ApiStream;
import dev.quoin.tests.harness.Metrics;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.ProcessCluster;
import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.harness.StoppedProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Fills every account that clients can hold, all at once, on a member whose heap cannot grow. */
class FullAccountsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int KEYS = 40;
    private static final ByteString VALUE = ByteString.copyFrom(new byte[200_000]);

    @TempDir
    Path directory;

    private final List<Socket> sockets = new ArrayList<>();
    private int port;

    @ParameterizedTest
    @CsvSource({"rocksdb,false,false,18", "lmdb,true,false,18", "lmdb,false,true,4"})
    void refusesRequestsAndLives(String backend, boolean reversed, boolean encrypted, long freeMebibytes)
            throws IOException {
        NodeSpec spec = NodeSpec.of(ServerProgram.underTest(), directory.resolve("data"))
                .flag("--memory", "192MiB")
                .flag("--backend", backend);
        if (encrypted) {
            Path keys = Files.writeString(directory.resolve("keys"), "k1 " + "A".repeat(43) + "=\n");
            spec.flag("--encryption-key-file", keys.toString());
        }
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            port = node.ports().client();
            write(client);
            try (ApiClient holder = node.client()) {
                status(holder);
                List<Runnable> fillers = fillers(holder);
                assertThatCode(() -> {
                            (reversed ? fillers.reversed() : fillers).forEach(Runnable::run);
                            for (int round = 0; round < 3; round++) {
                                requestLargeResponses(holder);
                                write(client);
                            }
                        })
                        .as(node::logTail)
                        .doesNotThrowAnyException();
            } finally {
                closeSockets();
            }

            Poll.untilSuccess(
                    "the accounts to empty",
                    TIMEOUT,
                    () -> assertThat(Metrics.of(port).sum("quoin_memory_account_bytes{account=\"free\""))
                            .isGreaterThan(freeMebibytes << 20));
            assertThat(client.call(EtcdMethods.KV_RANGE, sorted().setLimit(5).build(), RangeResponse.class)
                            .getKvsCount())
                    .isEqualTo(5);
        }
    }

    @Test
    void grpcJavaRefusesConnectionsAndLives() throws IOException {
        NodeSpec spec = NodeSpec.of(ServerProgram.underTest(), directory)
                .flag("--memory", "192MiB")
                .flag("--transport", "grpcjava");
        try (Node node = spec.start();
                ApiClient holder = node.client()) {
            port = node.ports().client();
            try {
                fillWatches(holder);
                openIdleConnections(9000);
                assertThatCode(() -> write(holder)).as(node::logTail).doesNotThrowAnyException();
            } finally {
                closeSockets();
            }

            Poll.untilSuccess("a new connection", TIMEOUT, () -> {
                try (ApiClient client = node.client()) {
                    return status(client);
                }
            });
        }
    }

    /** Replication needs heap too: a leader's for a stopped follower, and a follower's while it catches up. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void replicatesPastAStoppedFollower(boolean fillsLeader) throws IOException {
        try (ProcessCluster cluster = ProcessCluster.of(directory, 3)
                .flag("--memory", "192MiB")
                .flag("--election-timeout", "5000")
                .launch()) {
            cluster.awaitReady(TIMEOUT);
            List<Node> nodes = cluster.nodes().stream()
                    .sorted(Comparator.comparing(node -> !isLeader(node)))
                    .toList();
            Node full = nodes.get(fillsLeader ? 0 : 2);
            port = full.ports().client();
            try (ApiClient writer = nodes.get(1).client();
                    ApiClient holder = full.client()) {
                write(holder);
                fillers(holder).forEach(Runnable::run);
                try (StoppedProcess _ = StoppedProcess.of(nodes.get(2))) {
                    writeLargeValues(writer, full);
                }
                writeLargeValues(writer, full);
                closeSockets();
                for (Node node : nodes) {
                    Poll.untilSuccess(node.spec().name() + " to catch up", TIMEOUT, () -> {
                        try (ApiClient reader = node.client()) {
                            return assertThat(status(reader).getRaftAppliedIndex())
                                    .isEqualTo(status(writer).getRaftAppliedIndex());
                        }
                    });
                }
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(full.logTail(), e);
            } finally {
                closeSockets();
            }
        }
    }

    /** The budget is that of a container of 1 GiB. 180 MiB hold 83,000 watch streams, and 123 MiB hold 56,800. */
    @ParameterizedTest
    @CsvSource({"false,179", "true,122"})
    void peersDoNotLowerTheLimitOnWatches(boolean encrypted, long mebibytes) throws IOException {
        try (ProcessCluster cluster =
                ProcessCluster.of(directory, 2).flag("--memory", "896MiB").flag("--election-timeout", "2000")) {
            if (encrypted) {
                Path keys = Files.writeString(directory.resolve("keys"), "k1 " + "A".repeat(43) + "=\n");
                cluster.flag("--encryption-key-file", keys.toString());
            }
            cluster.launch().awaitReady(TIMEOUT);
            Node node = cluster.nodes().getFirst();
            try (ApiClient holder = node.client()) {
                fillWatches(holder);
                assertThat(Metrics.of(node.ports().client()).sum("quoin_memory_account_bytes{account=\"watches\""))
                        .isGreaterThan(mebibytes << 20);
                write(holder);
            }
        }
    }

    /** Writes 100 MB, and retries the puts that are refused. */
    private static void writeLargeValues(ApiClient writer, Node full) {
        byte[] value = new byte[1_000_000];
        new Random(1).nextBytes(value);
        PutRequest put = PutRequest.newBuilder()
                .setKey(text("large"))
                .setValue(ByteString.copyFrom(value))
                .build();
        assertThat(Stream.generate(() -> Stream.generate(() -> writer.callAsync(EtcdMethods.KV_PUT, put))
                                .limit(20)
                                .toList())
                        .limit(100)
                        .takeWhile(_ -> full.isAlive())
                        .flatMap(List::stream)
                        .filter(call -> call.handle((_, error) -> error == null).join())
                        .limit(100))
                .hasSize(100);
    }

    private static boolean isLeader(Node node) {
        try (ApiClient client = node.client()) {
            StatusResponse status = status(client);
            return status.getLeader() == status.getHeader().getMemberId();
        }
    }

    private static StatusResponse status(ApiClient client) {
        return client.call(EtcdMethods.MAINTENANCE_STATUS, StatusRequest.getDefaultInstance(), StatusResponse.class);
    }

    private List<Runnable> fillers(ApiClient holder) {
        return List.of(
                () -> fillWatches(holder), () -> fillLocks(holder), this::fillHttp, () -> openIdleConnections(9000));
    }

    private void closeSockets() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    @Test
    void watchesLeaveMemoryForConnectionsAndResponses() throws IOException {
        NodeSpec spec = NodeSpec.of(ServerProgram.underTest(), directory).flag("--memory", "1GiB");
        try (Node node = spec.start();
                ApiClient holder = node.client()) {
            port = node.ports().client();
            write(holder);
            try {
                openIdleConnections(1000);
                fillWatches(holder);
                openIdleConnections(1000);
                try (ApiClient operator = node.client()) {
                    DeleteRangeRequest deletion = DeleteRangeRequest.newBuilder()
                            .setKey(text("k1"))
                            .setRangeEnd(text("k2"))
                            .setPrevKv(true)
                            .build();
                    assertThat(operator.call(EtcdMethods.KV_DELETE_RANGE, deletion, DeleteRangeResponse.class)
                                    .getPrevKvsCount())
                            .isEqualTo(11);
                }
            } finally {
                closeSockets();
            }
        }
    }

    private static void write(ApiClient client) {
        for (int i = 0; i < KEYS; i++) {
            client.call(
                    EtcdMethods.KV_PUT,
                    PutRequest.newBuilder()
                            .setKey(text("k" + i))
                            .setValue(VALUE)
                            .build(),
                    Message.class);
        }
    }

    private static void fillWatches(ApiClient client) {
        ApiStream stream = client.asGoClient().open(EtcdMethods.WATCH);
        String refusal = "";
        for (int i = 0; i < 10_000 && refusal.isEmpty(); i++) {
            String key = i + "w".repeat(50_000);
            stream.send(WatchRequest.newBuilder()
                    .setCreateRequest(
                            WatchCreateRequest.newBuilder().setKey(text(key)).setRangeEnd(text(key + "x")))
                    .build());
            refusal = stream.next(WatchResponse.class).getCancelReason();
        }
        assertThat(refusal).contains("too many requests");
    }

    private static void fillLocks(ApiClient client) {
        for (long lease = 1; lease <= 100; lease++) {
            client.call(
                    EtcdMethods.LEASE_GRANT,
                    LeaseGrantRequest.newBuilder().setID(lease).setTTL(600).build(),
                    Message.class);
            var _ = client.callAsync(
                    EtcdMethods.LOCK_LOCK,
                    LockRequest.newBuilder()
                            .setName(text("n".repeat(30_000)))
                            .setLease(lease)
                            .build());
        }
    }

    /** Leaves requests unfinished, and events unread. */
    private void fillHttp() {
        String watch =
                "{\"create_request\":{\"key\":\"aw==\",\"range_end\":\"bA==\",\"start_revision\":1,\"prev_kv\":true}}";
        String put = "{\"key\":\"aw==\",\"value\":\"" + "A".repeat(500_000);
        for (int i = 0; i < 24; i++) {
            send("POST /v3/watch HTTP/1.1\r\nHost: a\r\nContent-Length: " + watch.length() + "\r\n\r\n" + watch);
            send("POST /v3/kv/put HTTP/1.1\r\nHost: a\r\nContent-Length: 600000\r\n\r\n" + put);
        }
    }

    /** Opens idle HTTP/2 connections: the preface, and an empty SETTINGS frame. */
    private void openIdleConnections(int count) {
        for (int i = 0; i < count; i++) {
            send("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0");
        }
    }

    private void send(String bytes) {
        try {
            sockets.add(new Socket(InetAddress.getLoopbackAddress(), port));
            sockets.getLast().getOutputStream().write(bytes.getBytes(StandardCharsets.ISO_8859_1));
        } catch (IOException refused) {
            // The member closes the connections that it has no memory for.
        }
    }

    private static void requestLargeResponses(ApiClient client) {
        DeleteRangeRequest deletion = DeleteRangeRequest.newBuilder()
                .setKey(text("k"))
                .setRangeEnd(text("l"))
                .setPrevKv(true)
                .build();
        for (CompletableFuture<Message> call : List.of(
                client.callAsync(EtcdMethods.KV_RANGE, sorted().build()),
                client.callAsync(EtcdMethods.KV_DELETE_RANGE, deletion))) {
            assertThat(call.handle((_, error) -> error == null ? "OK" : error.getMessage())
                            .join())
                    .containsAnyOf("OK", "RESOURCE_EXHAUSTED");
        }
    }

    private static RangeRequest.Builder sorted() {
        return RangeRequest.newBuilder()
                .setKey(text("k"))
                .setRangeEnd(text("l"))
                .setSortTarget(RangeRequest.SortTarget.VALUE);
    }

    private static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
