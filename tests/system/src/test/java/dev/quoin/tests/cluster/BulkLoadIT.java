package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.ProcessMemory;
import dev.quoin.tests.harness.ServerProgram;
import io.grpc.Status;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that every request succeeds when clients send far more requests than a member can have in flight.
 *
 * <p>By default, the test is short and uses one member. For a longer run, set the system properties
 * {@code quoin.bulk.backends}, {@code quoin.bulk.members}, {@code quoin.bulk.rounds}, {@code quoin.bulk.passes} (the
 * number of passes over the same keys) and {@code quoin.bulk.connections}. With several members, the load goes through
 * the leader and then through a follower.
 */
class BulkLoadIT {

    private static final int MEMBERS = Integer.getInteger("quoin.bulk.members", 1);
    private static final int ROUNDS = Integer.getInteger("quoin.bulk.rounds", 2);
    private static final int PASSES = Integer.getInteger("quoin.bulk.passes", 1);
    private static final int CONNECTIONS = Integer.getInteger("quoin.bulk.connections", 16);
    private static final int TXN_CLIENTS = 1000;
    private static final int PUTS_PER_TXN = 64;
    private static final int LARGE_CLIENTS = 16;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @TempDir
    Path directory;

    static Stream<String> backends() {
        return Stream.of(System.getProperty("quoin.bulk.backends", "rocksdb").split(","));
    }

    @ParameterizedTest
    @MethodSource("backends")
    void acceptsTransactionsAndLargePutsFromManyClients(String backend) {
        ByteString small = random(1 << 10);
        ByteString large = random(9 << 20);
        try (Members members = Members.initialMembers(directory, MEMBERS)) {
            members.each(spec -> spec.withBothCompilers().flag("--max-request-bytes", String.valueOf(10 << 20)));
            if (ServerProgram.underTest().isQuoin()) {
                members.each(spec -> spec.flag("--backend", backend));
            }
            Member leader = members.start().leader();
            List<Member> targets = MEMBERS == 1
                    ? List.of(leader)
                    : List.of(leader, members.others(leader).getFirst());
            for (Member target : targets) {
                String txns = backend + (target == leader ? "/leader" : "/follower") + "/txn/";
                for (int pass = 0; pass < PASSES; pass++) {
                    load(target, txns, TXN_CLIENTS, ROUNDS, EtcdMethods.KV_TXN, number -> txn(txns + number, small));
                }
                assertThat(count(target, txns)).isEqualTo((long) TXN_CLIENTS * ROUNDS * PUTS_PER_TXN);

                String puts = txns.replace("txn", "put");
                load(target, puts, LARGE_CLIENTS, 1, EtcdMethods.KV_PUT, number -> put(puts + number, large));
                assertThat(count(target, puts)).isEqualTo(LARGE_CLIENTS);
            }
        }
    }

    /** Each client sends its next request when the previous one has been answered. */
    private static void load(
            Member target, String name, int clients, int rounds, EtcdMethods method, IntFunction<Message> requests) {
        List<ApiClient> connections = IntStream.range(0, Math.min(clients, CONNECTIONS))
                .mapToObj(i -> new ApiClient(target.spec().ports(), TIMEOUT))
                .toList();
        Map<String, Integer> errors = new ConcurrentHashMap<>();
        AtomicLong lastResponse = new AtomicLong();
        AtomicLong longestGap = new AtomicLong();
        List<CompletableFuture<?>> running = new ArrayList<>();
        long start = System.nanoTime();
        for (int client = 0; client < clients; client++) {
            ApiClient connection = connections.get(client % connections.size());
            CompletableFuture<?> previous = CompletableFuture.completedFuture(null);
            for (int round = 0; round < rounds; round++) {
                int number = round * clients + client;
                previous = previous.thenCompose(ignored -> connection.callAsync(method, requests.apply(number)))
                        .whenComplete((response, error) -> {
                            long now = System.nanoTime() - start;
                            longestGap.accumulateAndGet(now - lastResponse.getAndSet(now), Math::max);
                        })
                        .exceptionally(error -> {
                            errors.merge(
                                    String.valueOf(Status.fromThrowable(error).getDescription()), 1, Integer::sum);
                            return null;
                        });
            }
            running.add(previous);
        }
        running.forEach(CompletableFuture::join);
        System.out.printf(
                "bulk load %s: %d requests in %d ms, longest gap %d ms, peak %d MiB, errors %s%n",
                name,
                clients * rounds,
                (System.nanoTime() - start) / 1_000_000,
                longestGap.get() / 1_000_000,
                new ProcessMemory(target.node()).peakMib(),
                errors);
        connections.forEach(ApiClient::close);
        assertThat(errors).as("errors of " + name).isEmpty();
    }

    private static long count(Member member, String prefix) {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(prefix))
                .setRangeEnd(ByteString.copyFromUtf8(prefix + "~"))
                .setKeysOnly(true)
                .build();
        try (ApiClient client = member.node().client()) {
            return client.call(EtcdMethods.KV_RANGE, request, RangeResponse.class)
                    .getKvsCount();
        }
    }

    private static TxnRequest txn(String prefix, ByteString value) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int i = 0; i < PUTS_PER_TXN; i++) {
            txn.addSuccess(RequestOp.newBuilder().setRequestPut(put(prefix + "/" + i, value)));
        }
        return txn.build();
    }

    private static PutRequest put(String key, ByteString value) {
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(value)
                .build();
    }

    private static ByteString random(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }
}
