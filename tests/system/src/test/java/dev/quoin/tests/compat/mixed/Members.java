package dev.quoin.tests.compat.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.HashKVRequest;
import dev.quoin.protocol.rpc.HashKVResponse;
import dev.quoin.protocol.rpc.MoveLeaderRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/** Client-side operations on a cluster's members, which may run etcd or Quoin. */
record Members(Map<String, Node> nodes) {
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** The polling interval. Polling without a pause would slow the members down. */
    private static final long PAUSE_NANOS = 20_000_000;

    private static final int AT_ONCE = 200;
    private static final Duration ETCD_TRANSFER_TIMEOUT = Duration.ofSeconds(5);

    /** Either the client or etcd may notice the deadline first. */
    private static final Pattern TIMED_OUT = Pattern.compile("DEADLINE_EXCEEDED|leader transfer took too long");

    ApiClient client(String name) {
        return nodes.get(name).client();
    }

    StatusResponse status(String name) {
        try (ApiClient client = client(name)) {
            return client.call(
                    EtcdMethods.MAINTENANCE_STATUS, StatusRequest.getDefaultInstance(), StatusResponse.class);
        }
    }

    /** Transfers leadership to the given member. */
    void lead(String name) {
        long id = status(name).getHeader().getMemberId();
        until(name + " leads", () -> {
            for (String each : nodes.keySet()) {
                StatusResponse seen = status(each);
                if (seen.getLeader() == id) {
                    return true;
                }
                if (seen.getLeader() == seen.getHeader().getMemberId()) {
                    requestTransfer(nodes.get(each), id);
                }
            }
            return false;
        });
    }

    /**
     * Asks the leader to transfer leadership once. The target may ignore the transfer, for example while it has
     * membership changes to apply. etcd then never responds, so the caller must try again. Quoin must always respond.
     */
    private static void requestTransfer(Node leader, long target) {
        boolean isQuoin = leader.spec().program().isQuoin();
        try (ApiClient client = isQuoin ? leader.client() : new ApiClient(leader.ports(), ETCD_TRANSFER_TIMEOUT)) {
            client.call(
                    EtcdMethods.MAINTENANCE_MOVE_LEADER,
                    MoveLeaderRequest.newBuilder().setTargetID(target).build(),
                    Message.class);
        } catch (StatusRuntimeException e) {
            if (isQuoin || !TIMED_OUT.matcher(e.getMessage()).find()) {
                throw e;
            }
        }
    }

    /** Puts a key through each member. */
    void putThroughAll(String value) {
        for (String name : nodes.keySet()) {
            try (ApiClient client = client(name)) {
                client.call(EtcdMethods.KV_PUT, put("through-" + name, value), Message.class);
            }
        }
    }

    /** Writes the given number of entries, to make the members compact the start of their logs. */
    void fill(int entries) {
        try (ApiClient client = client(nodes.keySet().iterator().next())) {
            for (int i = 0; i < entries; i += AT_ONCE) {
                List<CompletableFuture<Message>> answers = new ArrayList<>();
                for (int j = 0; j < AT_ONCE; j++) {
                    answers.add(client.callAsync(EtcdMethods.KV_PUT, put("filling-" + j, "value" + i)));
                }
                answers.forEach(CompletableFuture::join);
            }
        }
    }

    private static PutRequest put(String key, String value) {
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value))
                .build();
    }

    /** Waits until all members reach the same revision, and checks that their hashes match. */
    void assertSameHash() {
        long revision = nodes.keySet().stream()
                .mapToLong(name -> status(name).getHeader().getRevision())
                .max()
                .orElseThrow();
        until(
                "all have revision " + revision,
                () -> nodes.keySet().stream()
                        .allMatch(name -> status(name).getHeader().getRevision() >= revision));
        Map<String, Integer> hashes = new TreeMap<>();
        for (String name : nodes.keySet()) {
            try (ApiClient client = client(name)) {
                HashKVRequest request =
                        HashKVRequest.newBuilder().setRevision(revision).build();
                hashes.put(
                        name,
                        client.call(EtcdMethods.MAINTENANCE_HASH_KV, request, HashKVResponse.class)
                                .getHash());
            }
        }
        assertThat(hashes.values())
                .as("%s", hashes)
                .containsOnly(hashes.values().iterator().next());
    }

    static void until(String what, BooleanSupplier condition) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new AssertionError("not within " + TIMEOUT + ": " + what);
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }
}
