package dev.quoin.junit.consensus;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.embedded.MemberState;
import dev.quoin.embedded.QuoinCluster;
import dev.quoin.embedded.QuoinServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Embedded members on the engine under test, and their client. Any thread may write and read. */
final class EngineCluster implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final int OK = 200;

    private final History history = new History();
    private final Map<Long, ObservedEngine> engines = new ConcurrentHashMap<>();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final FailureReport report;
    private final ConsensusProvider provider;
    private final String[] flags;
    private final QuoinCluster founders;
    private final HttpClient client;

    EngineCluster(ConsensusProvider engine, List<String> engineFlags, int size, FailureReport report) {
        this.report = report;
        provider = ObservedEngine.observe(engine, history, engines);
        // A member compacts its log after it has synced its store. The strict check would delay membership changes.
        flags = Stream.concat(
                        Stream.of(
                                "--consensus=" + engine.name(), "--snapshot-count=20", "--strict-reconfig-check=false"),
                        engineFlags.stream())
                .toArray(String[]::new);
        founders = QuoinCluster.builder()
                .members(size)
                .plugin(provider)
                .flags(flags)
                .start();
        client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    }

    QuoinCluster founders() {
        return founders;
    }

    List<QuoinServer> others(QuoinServer member) {
        return founders.members().stream().filter(other -> other != member).toList();
    }

    /** Returns the member's current engine, or its last one if the member is stopped. */
    ObservedEngine engine(QuoinServer member) {
        return Objects.requireNonNull(engines.get(member.state().memberId()));
    }

    /** Injects a fault, records it for the failure report, and returns the member. Runs on the test's thread. */
    QuoinServer inject(Fault fault, QuoinServer member) {
        report.add(fault, member.name());
        switch (fault) {
            case KILL -> member.kill();
            case STOP -> member.stop();
            case START -> member.start();
            case PARTITION -> member.cutOff();
            case RECONNECT -> member.reconnect();
            case STALL_STATE_MACHINE -> engine(member).stall();
            case RESUME_STATE_MACHINE -> engine(member).resume();
        }
        return member;
    }

    /** Starts all members at once, because each may wait for a quorum. */
    void startAll() {
        report.add(Fault.START, "all members");
        founders.start();
    }

    /** Adds a learner and starts it. The caller closes it. */
    QuoinServer join() throws IOException {
        String url;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            url = "http://127.0.0.1:" + free.getLocalPort();
        }
        call(founders::leader, "cluster/member/add", "{\"isLearner\":true,\"peerURLs\":[\"" + url + "\"]}");
        String peers = founders.members().stream()
                .map(member -> member.name() + "=" + member.peerUrl())
                .collect(Collectors.joining(","));
        return QuoinServer.builder()
                .plugin(provider)
                .flags("--name=joiner", "--peer-transport=grpc", "--initial-cluster-state=existing")
                .flags("--listen-peer-urls=" + url, "--initial-advertise-peer-urls=" + url)
                .flags("--initial-cluster=" + peers + ",joiner=" + url)
                .flags(flags)
                .start();
    }

    /** Writes a new key, and returns true if the member acknowledged it. */
    boolean tryWrite(QuoinServer member) {
        return tryWrite(member, TIMEOUT);
    }

    boolean tryWrite(QuoinServer member, Duration timeout) {
        String key = history.newKey();
        return post(member, "kv/put", "{\"key\":" + json(key) + "}", timeout).isPresent() && acknowledged.add(key);
    }

    void write(QuoinServer member) {
        await("a write through " + member.name(), () -> tryWrite(member));
    }

    /** Starts reads that must cover all acknowledged writes, as {@link ObservedEngine#read} describes. */
    CompletableFuture<Boolean> read(QuoinServer member) {
        return engine(member)
                .read(acknowledged.stream().mapToLong(history::indexOf).max().orElse(0));
    }

    /** Waits until the reads have ended, and returns true if one succeeded. */
    boolean outcome(CompletableFuture<Boolean> reads) {
        await("a read to succeed or fail", reads::isDone);
        return reads.join();
    }

    void assertNothingLost() {
        founders.members().forEach(this::assertNothingLost);
    }

    void assertNothingLost(QuoinServer member) {
        await("a read on " + member.name(), () -> outcome(read(member)));
        String all = call(() -> member, "kv/range", "{\"key\":" + json("<") + ",\"range_end\":" + json("=") + "}");
        assertThat(acknowledged.stream().filter(key -> !all.contains(json(key))))
                .as("acknowledged writes that %s has lost", member.name())
                .isEmpty();
    }

    /** Repeats a request until it succeeds, and returns the response. */
    String call(Supplier<QuoinServer> member, String path, String body) {
        StringBuilder response = new StringBuilder();
        await(
                path + " to succeed",
                () -> post(member.get(), path, body, TIMEOUT)
                        .map(response::append)
                        .isPresent());
        return response.toString();
    }

    /** Polls a condition. A violation or a member's fatal error ends the wait at once. */
    void await(String event, BooleanSupplier condition) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            boolean met = condition.getAsBoolean();
            history.check();
            assertThat(founders.states()).noneMatch(state -> state.life() == MemberState.Life.FAILED);
            if (met) {
                return;
            }
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError("timed out waiting for " + event + ": " + founders.states());
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private Optional<String> post(QuoinServer member, String path, String body, Duration timeout) {
        HttpRequest request = HttpRequest.newBuilder(member.clientUrl().resolve("/v3/" + path))
                .timeout(timeout)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        try {
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            return response.statusCode() == OK ? Optional.of(response.body()) : Optional.empty();
        } catch (IOException memberIsDown) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    private static String json(String key) {
        return '"' + Base64.getEncoder().encodeToString(key.getBytes(ISO_8859_1)) + '"';
    }

    @Override
    public void close() {
        engines.values().forEach(ObservedEngine::resume);
        client.shutdownNow();
        founders.members().forEach(QuoinServer::kill);
        founders.close();
        history.check();
    }
}
