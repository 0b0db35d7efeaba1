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
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.protocol.rpc.WatchResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.ApiStream;
import dev.quoin.tests.harness.Metrics;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    @CsvSource({"rocksdb,false", "lmdb,true"})
    void refusesRequestsAndLives(String backend, boolean reversed) throws IOException {
        NodeSpec spec = NodeSpec.of(ServerProgram.underTest(), directory)
                .flag("--memory", "192MiB")
                .flag("--backend", backend);
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            port = node.ports().client();
            write(client);
            try (ApiClient holder = node.client()) {
                holder.call(EtcdMethods.MAINTENANCE_STATUS, StatusRequest.getDefaultInstance(), Message.class);
                List<Runnable> fillers = List.of(
                        () -> fillWatches(holder),
                        () -> fillLocks(holder),
                        this::fillHttp,
                        () -> openIdleConnections(9000));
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
                for (Socket socket : sockets) {
                    socket.close();
                }
            }

            Poll.untilSuccess(
                    "the accounts to empty",
                    TIMEOUT,
                    () -> assertThat(Metrics.of(port).sum("quoin_memory_account_bytes{account=\"free\""))
                            .isGreaterThan(18L << 20));
            assertThat(client.call(EtcdMethods.KV_RANGE, sorted().setLimit(5).build(), RangeResponse.class)
                            .getKvsCount())
                    .isEqualTo(5);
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
                for (Socket socket : sockets) {
                    socket.close();
                }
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
        ApiStream stream = client.open(EtcdMethods.WATCH);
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
