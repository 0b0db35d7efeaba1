package dev.quoin.tests.robustness.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import com.sun.management.OperatingSystemMXBean;
import dev.quoin.protocol.election.LeaderRequest;
import dev.quoin.protocol.election.LeaderResponse;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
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
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests members whose heap is close to its budget, or beyond it. */
class HeapIT {
    private static final long MEBI = 1 << 20;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int WATCH_KEY_BYTES = 20_000;

    @TempDir
    Path directory;

    /** {@code quoin.memory} overstates the heap size, so the member computes a watch limit that is too high. */
    @Test
    void accountingMistakeCostsOnlyMemory() throws IOException {
        long machine =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
        assumeTrue(machine > 4096 * MEBI && machine <= 32_768 * MEBI, "the test needs a default heap of 256 MiB");
        NodeSpec spec = spec().environment(
                        "QUOIN_JAVA_OPTS",
                        "-Dquoin.memory=heap=%d,store=%2$d,messages=%2$d,answers=%2$d"
                                .formatted(4096 * MEBI, 128 * MEBI));
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            int port = node.ports().client();
            try (ApiStream stream = client.open(EtcdMethods.WATCH)) {
                assertThat(watch(stream, 12_000)).isEqualTo(12_000);
                node.log().awaitLine(line -> line.contains("the heap exceeds its budget"), TIMEOUT, "the warning");
                assertThat(Metrics.of(port).sum("quoin_heap_excess_bytes")).isPositive();
                put(client, 0).join();
            }
            node.log().awaitLine(line -> line.contains("within its budget again"), TIMEOUT, "the end of the excess");
            Poll.untilSuccess(
                    "the heap to shrink",
                    TIMEOUT,
                    () -> assertThat(committedHeap(port)).isLessThan(256 * MEBI));
            assertThat(Metrics.of(port).sum("quoin_heap_excess_bytes")).isZero();
            assertThat(Metrics.of(port).sum("quoin_heap_overruns_total")).isOne();
        }
    }

    private static long committedHeap(int port) throws IOException {
        return Metrics.of(port).sum("jvm_memory_committed_bytes{area=\"heap\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rocksdb", "lmdb", "mapdb"})
    void acceptsLargeWritesWhileWatchesFillTheirLimit(String backend) {
        try (Node node = spec().flag("--memory", "192MiB")
                        .flag("--backend", backend)
                        .start();
                ApiClient client = node.client();
                ApiStream stream = client.open(EtcdMethods.WATCH)) {
            assertThat(watch(stream, 10_000)).isBetween(100, 9999);
            for (int round = 0; round < 50; round++) {
                IntStream.range(0, 3).mapToObj(i -> put(client, i)).toList().forEach(CompletableFuture::join);
            }
            assertThat(node.isAlive()).isTrue();
        }
    }

    /** Each request is below the size limit, but would need 30 to 100 times its size if it were decoded as a whole. */
    @Test
    void survivesRequestsThatExpandWhenDecoded() throws IOException {
        ByteArrayOutputStream unknownFields = new ByteArrayOutputStream();
        ByteArrayOutputStream comparisons = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(unknownFields);
        for (int i = 0; i < 350_000; i++) {
            out.writeBool(2000 + i, true);
            comparisons.writeBytes(new byte[] {0x0a, 0, 0x0a, 0});
        }
        out.flush();
        try (Node node = spec().flag("--memory", "192MiB").start();
                ApiClient client = node.client()) {
            client.callEncoded(EtcdMethods.MAINTENANCE_STATUS, unknownFields.toByteArray());
            client.callEncoded(EtcdMethods.KV_TXN, unknownFields.toByteArray());
            assertThatThrownBy(() -> client.callEncoded(EtcdMethods.KV_TXN, comparisons.toByteArray()))
                    .hasMessage("INVALID_ARGUMENT: etcdserver: too many operations in txn request");
        }
    }

    @Test
    void deliversLargeProclamationToManyObservers() {
        int observers = 100;
        try (Node node = spec().flag("--memory", "192MiB").start();
                ApiClient client = node.client()) {
            PutRequest.Builder leader = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("e/1"));
            client.call(EtcdMethods.KV_PUT, leader.build(), Message.class);
            List<ApiStream> streams = Stream.generate(() -> client.open(EtcdMethods.ELECTION_OBSERVE))
                    .limit(observers)
                    .toList();
            for (ApiStream stream : streams) {
                stream.send(LeaderRequest.newBuilder()
                        .setName(ByteString.copyFromUtf8("e"))
                        .build());
                stream.halfClose();
                stream.next(LeaderResponse.class);
            }
            client.call(
                    EtcdMethods.KV_PUT,
                    leader.setValue(ByteString.copyFrom(new byte[1_400_000])).build(),
                    Message.class);
            for (ApiStream stream : streams) {
                assertThat(stream.next(LeaderResponse.class).getKv().getValue().size())
                        .isEqualTo(1_400_000);
            }
        }
    }

    @Test
    void burstOfEventsDisconnectsNoClientThatReads() {
        ByteString key = ByteString.copyFromUtf8("k");
        try (Node node = spec().flag("--memory", "192MiB").start();
                ApiClient first = node.client();
                ApiClient second = node.client()) {
            List<ApiStream> streams = IntStream.range(0, 600)
                    .mapToObj(i -> (i % 2 == 0 ? first : second).open(EtcdMethods.WATCH))
                    .toList();
            for (ApiStream stream : streams) {
                stream.send(WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder().setKey(key))
                        .build());
                stream.next(WatchResponse.class);
            }
            PutRequest put = PutRequest.newBuilder()
                    .setKey(key)
                    .setValue(ByteString.copyFrom(new byte[60_000]))
                    .build();
            for (int round = 0; round < 3; round++) {
                first.call(EtcdMethods.KV_PUT, put, Message.class);
                streams.forEach(
                        stream -> assertThat(stream.next(WatchResponse.class).getEventsCount())
                                .isOne());
            }
        }
    }

    private NodeSpec spec() {
        return NodeSpec.of(ServerProgram.underTest(), directory);
    }

    /** Creates watches until the member refuses one, and returns their number. */
    private static int watch(ApiStream stream, int count) {
        for (int i = 0; i < count; i++) {
            ByteString key = ByteString.copyFromUtf8(i + "w".repeat(WATCH_KEY_BYTES));
            stream.send(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder()
                            .setKey(key)
                            .setRangeEnd(key.concat(ByteString.copyFromUtf8("x"))))
                    .build());
            if (stream.next(WatchResponse.class).getCanceled()) {
                return i;
            }
        }
        return count;
    }

    private static CompletableFuture<Message> put(ApiClient client, int key) {
        return client.callAsync(
                EtcdMethods.KV_PUT,
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("k" + key))
                        .setValue(ByteString.copyFrom(new byte[900_000]))
                        .build());
    }
}
