package dev.quoin.tests.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.DefragmentRequest;
import dev.quoin.protocol.rpc.HashKVRequest;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.SnapshotRequest;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the HTTP paths and metrics of a running member with the etcd v2 API plugin. All tests share one member. */
@Tag("smoke")
class ReleasedNodeIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int NOT_FOUND = 404;

    private static final Pattern TYPE = Pattern.compile("# TYPE (\\S+ \\S+)");
    private static final Pattern SAMPLE = Pattern.compile("(\\w+)\\{(.*)} \\S+");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"(?:[^\"\\\\]|\\\\.)*\"");

    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    @TempDir
    private static Path directory;

    private static Node node;

    @BeforeAll
    static void start() {
        node = NodeSpec.of(ServerProgram.underTest(), directory.resolve("data"))
                .flag("--transport", "grpc,http,v2")
                .flag("--metrics", "extensive")
                .flag("--metrics-key-prefixes", "5")
                .flag("--enable-pprof", "true")
                .start();
    }

    @AfterAll
    static void stop() {
        if (node != null) {
            node.close();
        }
    }

    /** Each entry consists of a port ({@code client} or {@code peer}) and a path. */
    @Test
    void pathsAreServed() throws IOException, ReflectiveOperationException {
        assertThat(isServed("client /no-such-page")).isFalse();
        assertThat(isServed("client /v3/no-such-method")).isFalse();
        ReleasedList.named("paths").require(gateway(), ReleasedNodeIT::isServed);
    }

    /**
     * Returns the paths in the gateway's routing table. At a release, any new paths among them are added to the list of
     * released paths.
     */
    private static Set<String> gateway() throws ReflectiveOperationException {
        Field methods = Class.forName("dev.quoin.transport.http.gateway.Routes").getDeclaredField("METHODS");
        methods.setAccessible(true);
        return ((Map<?, ?>) methods.get(null))
                .keySet().stream().map(path -> "client " + path).collect(Collectors.toSet());
    }

    /**
     * Probes a path with a GET request. An API method rejects GET with a status other than 404, so the probe finds the
     * method without changing any data.
     */
    private static boolean isServed(String path) {
        String[] words = path.split(" ");
        String port =
                words[0].equals("peer") ? node.ports().peerUrl() : node.ports().clientUrl();
        // The profiling endpoint rejects a duration of 0, and the other endpoints ignore the parameter.
        return get(port + words[1] + "?seconds=0").statusCode() != NOT_FOUND;
    }

    /**
     * The list of released metrics has one entry for each metric, which includes the metric's type. Each label of a
     * metric has a separate entry.
     */
    @Test
    void releasedMetricsAreExposed() throws IOException {
        work();
        ReleasedList released = ReleasedList.named("metrics");
        Set<String> shown = new HashSet<>();
        long end = System.nanoTime() + TIMEOUT.toNanos();
        // Some metrics appear only after the member's next maintenance tick.
        do {
            get(node.ports().clientUrl() + "/metrics").body().lines().forEach(line -> read(line, shown));
        } while (!shown.containsAll(released.entries()) && System.nanoTime() < end);
        released.requireIn(shown);
    }

    private static void work() {
        ByteString key = ByteString.copyFromUtf8("/released/key");
        try (ApiClient client = node.client()) {
            client.call(
                    EtcdMethods.KV_PUT,
                    PutRequest.newBuilder().setKey(key).setValue(key).build(),
                    Message.class);
            client.call(
                    EtcdMethods.KV_RANGE, RangeRequest.newBuilder().setKey(key).build(), Message.class);
            client.call(
                    EtcdMethods.LEASE_GRANT,
                    LeaseGrantRequest.newBuilder().setTTL(60).build(),
                    Message.class);
            client.collect(EtcdMethods.MAINTENANCE_SNAPSHOT, SnapshotRequest.getDefaultInstance(), Message.class);
            client.call(EtcdMethods.MAINTENANCE_HASH_KV, HashKVRequest.getDefaultInstance(), Message.class);
            client.call(EtcdMethods.MAINTENANCE_DEFRAGMENT, DefragmentRequest.getDefaultInstance(), Message.class);
        }
    }

    private static void read(String line, Set<String> shown) {
        TYPE.matcher(line).results().map(type -> type.group(1)).forEach(shown::add);
        for (MatchResult sample : SAMPLE.matcher(line).results().toList()) {
            LABEL.matcher(sample.group(2))
                    .results()
                    .forEach(label -> shown.add(sample.group(1) + "{" + label.group(1) + "}"));
        }
    }

    private static HttpResponse<String> get(String url) {
        try {
            HttpRequest request =
                    HttpRequest.newBuilder(URI.create(url)).timeout(TIMEOUT).build();
            return CLIENT.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while asking " + url, e);
        }
    }
}
