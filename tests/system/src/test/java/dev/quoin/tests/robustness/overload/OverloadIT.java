package dev.quoin.tests.robustness.overload;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.health.HealthCheckRequest;
import dev.quoin.protocol.health.HealthCheckResponse;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ProcessMemory;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Overloads a node with 1,000 clients that together send four times as many requests as it can serve. The node must
 * respond to every request, keep every lease, keep every acknowledged put even after a kill, and use bounded memory.
 *
 * <p>On an idle machine, add {@code -Dquoin.overload.seconds=60} or more. The node must then also sustain 80% of its
 * peak throughput and answer health checks within 1 s. {@code -Dquoin.overload.bar} sets another fraction, and 0
 * disables both checks.
 */
class OverloadIT {

    private static final int CLIENTS = 1000;
    private static final int TIMES = 4;
    /** With one request in flight per client, the node reaches peak throughput with little queueing. */
    private static final int NORMAL_IN_FLIGHT = 1;

    private static final int OVERLOAD_IN_FLIGHT = 64;
    private static final Duration TIME = Duration.ofSeconds(Integer.getInteger("quoin.overload.seconds", 6));
    private static final double BAR =
            Double.parseDouble(System.getProperty("quoin.overload.bar", TIME.toSeconds() >= 60 ? "0.8" : "0"));
    private static final long RESIDENT_MIB = Long.getLong("quoin.overload.resident", 1024);

    /** A request rate far above the node's capacity, so that only the in-flight limit restricts the clients. */
    private static final double UNLIMITED_RATE = 200_000;

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long PAUSE_NANOS = 100_000_000;

    @TempDir
    Path directory;

    @Test
    void keepsLeasesAndWritesUnderOverload() {
        NodeSpec spec = NodeSpec.of(ServerProgram.underTest(), directory.resolve("data"))
                .withBothCompilers();
        Map<ByteString, Long> acknowledged = new HashMap<>();
        try (Node node = spec.start();
                ApiClient client = ApiClient.withOwnEventLoop(node.ports(), TIMEOUT);
                ClientPool crowd = new ClientPool(node.ports(), CLIENTS, TIMEOUT)) {
            // Warm up first, because a node is much slower right after it starts.
            rate(crowd, UNLIMITED_RATE, NORMAL_IN_FLIGHT, TIME.dividedBy(3));
            double best = rate(crowd, UNLIMITED_RATE, NORMAL_IN_FLIGHT, TIME.dividedBy(3));
            Leases leases = new Leases(client);
            HealthMonitor monitor = new HealthMonitor(client, leases);
            CompletableFuture<Void> watching = CompletableFuture.runAsync(monitor::run);
            double served = rate(crowd, best * TIMES, OVERLOAD_IN_FLIGHT, TIME);
            monitor.enough.set(true);
            watching.join();
            crowd.awaitResponses();
            report(node, crowd, best, served, monitor);
            assertThat(monitor.lost).as("expired leases").isEmpty();
            assertThat(leases.withoutKey()).as("leases without their key").isEmpty();
            assertThat(new ProcessMemory(node).peakMib()).as("MiB in memory").isLessThan(RESIDENT_MIB);
            assertThat(served).as("puts a second, of %s at best", best).isGreaterThanOrEqualTo(best * BAR);
            if (BAR > 0) {
                assertThat(monitor.slowest.get())
                        .as("slowest health check in ns")
                        .isLessThan(1_000_000_000L);
            }
            acknowledged.putAll(crowd.acknowledged());
            requireAll(client, acknowledged);
            node.kill();
        }
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            requireAll(client, acknowledged);
        }
    }

    /** Offers load at the given rate and returns the successful puts per second. */
    private static double rate(ClientPool crowd, double perSecond, int maxInFlight, Duration time) {
        long before = crowd.answered();
        crowd.send(perSecond, maxInFlight, time);
        return (crowd.answered() - before) / (time.toNanos() / 1e9);
    }

    private static void requireAll(ApiClient client, Map<ByteString, Long> acknowledged) {
        Map<ByteString, Long> there = new HashMap<>();
        client.call(
                        EtcdMethods.KV_RANGE,
                        RangeRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8("crowd/"))
                                .setRangeEnd(ByteString.copyFromUtf8("crowd0"))
                                .setKeysOnly(true)
                                .build(),
                        RangeResponse.class)
                .getKvsList()
                .forEach(kv -> there.put(kv.getKey(), kv.getModRevision()));
        acknowledged.forEach((key, revision) -> assertThat(there.getOrDefault(key, 0L))
                .as("revision of " + key.toStringUtf8())
                .isGreaterThanOrEqualTo(revision));
    }

    private static void report(Node node, ClientPool crowd, double best, double served, HealthMonitor monitor) {
        System.out.printf(
                "overload: %.0f puts/s at best, %.0f with %d clients that asked %d in all; refused %s; health %d"
                        + " times, slowest %d ms; at most %d MiB%n",
                best,
                served,
                CLIENTS,
                crowd.asked(),
                crowd.refused(),
                monitor.asked,
                monitor.slowest.get() / 1_000_000,
                new ProcessMemory(node).peakMib());
    }

    /** Checks health and renews leases continuously. Any error fails the test. */
    private static final class HealthMonitor {
        private final ApiClient client;
        private final Leases leases;
        private final AtomicBoolean enough = new AtomicBoolean();
        private final AtomicLong slowest = new AtomicLong();
        private final List<Long> lost = new ArrayList<>();
        private int asked;

        HealthMonitor(ApiClient client, Leases leases) {
            this.client = client;
            this.leases = leases;
        }

        void run() {
            while (!enough.get()) {
                long start = System.nanoTime();
                HealthCheckResponse health = client.call(
                        EtcdMethods.HEALTH_CHECK, HealthCheckRequest.getDefaultInstance(), HealthCheckResponse.class);
                slowest.accumulateAndGet(System.nanoTime() - start, Math::max);
                assertThat(health.getStatus()).isEqualTo(HealthCheckResponse.ServingStatus.SERVING);
                asked++;
                lost.addAll(leases.renew());
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }
}
