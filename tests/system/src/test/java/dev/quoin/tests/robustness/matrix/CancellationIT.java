package dev.quoin.tests.robustness.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.method.MethodKind;
import dev.quoin.protocol.rpc.AuthenticateResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Metrics;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.Seeds;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Cancels every RPC at random moments on every transport, and requires that the member keeps nothing of those calls.
 *
 * <p>The options begin with {@code quoin.cancel.}: {@code seed}, {@code rounds}, {@code backend}, {@code methods} (a
 * regular expression), and {@code distribution} (the directory of another build).
 */
class CancellationIT {
    private static final long SEED = Seeds.of("quoin.cancel.seed");
    private static final int ROUNDS = Integer.getInteger("quoin.cancel.rounds", 1);
    private static final String METHODS = System.getProperty("quoin.cancel.methods", ".*");
    private static final int CLIENTS = 10;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final List<String> GAUGES = List.of(
            "quoin_memory_account_bytes",
            "etcd_debugging_mvcc_watcher_total",
            "etcd_debugging_mvcc_slow_watcher_total",
            "etcd_debugging_mvcc_watch_stream_total",
            "etcd_server_proposals_pending");

    @TempDir
    Path directory;

    private final Random random = new Random(SEED);
    private final Ports ports = Ports.free();
    private final Ports metrics = Ports.free();
    private ApiClient root;
    private String token = "";

    private interface Attempt {
        void run(CancelingClient client) throws IOException;
    }

    @ParameterizedTest
    @CsvSource({"'grpc,http,v2,console'", "grpcjava"})
    void canceledCallsLeaveNothing(String transports) throws Exception {
        System.out.println("-Dquoin.cancel.seed=" + SEED);
        String other = System.getProperty("quoin.cancel.distribution");
        NodeSpec spec = NodeSpec.on(
                        ports,
                        other == null ? ServerProgram.underTest() : ServerProgram.quoin(Path.of(other)),
                        directory)
                .flag("--transport", transports.contains("http") ? transports : transports + ",http")
                .flag("--backend", System.getProperty("quoin.cancel.backend", "rocksdb"))
                // Large responses must wait or stream within this budget.
                .flag("--memory", "256MiB")
                .flag("--bcrypt-cost", "4")
                .flag("--listen-metrics-urls", metrics.clientUrl());
        if (!transports.contains("http")) {
            spec.flag("--listen-client-http-urls", Ports.free().clientUrl());
        }
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            root = client;
            load();
            Map<String, Long> baseline = gauges();
            for (int round = 0; round < ROUNDS; round++) {
                for (String transport : transports.split(",", -1)) {
                    logIn();
                    if (transport.equals("v2")) {
                        cancelV2();
                    } else {
                        cancelEveryMethod(transport);
                    }
                    Poll.untilSuccess("the baseline after calls over " + transport + ", seed " + SEED, TIMEOUT, () -> {
                        undoChanges();
                        return assertThat(gauges().entrySet().stream()
                                        .filter(gauge ->
                                                !gauge.getValue().equals(baseline.getOrDefault(gauge.getKey(), 0L))))
                                .as("gauges that have changed")
                                .hasSize(0);
                    });
                }
            }
            // No gauge shows a lost permit, but these calls would wait for it.
            CanceledRequests.of(EtcdMethods.KV_RANGE, "").forEach(range -> call(EtcdMethods.KV_RANGE, range));
            call(EtcdMethods.LEASE_TIME_TO_LIVE, "ID: 1 keys: true");
            call(EtcdMethods.MAINTENANCE_HASH_KV, "");
            root.collect(EtcdMethods.MAINTENANCE_SNAPSHOT, EtcdMethods.MAINTENANCE_SNAPSHOT.request(), Message.class);
            assertThat(node.log().soFar().stream()
                            .filter(line -> line.contains("\"level\":\"error\""))
                            .limit(5))
                    .isEmpty();
        }
    }

    /** Writes 3 MB, of which the keys take more than 1 MiB, so that the keys of the lease are streamed too. */
    private void load() {
        call(EtcdMethods.LEASE_GRANT, "ID: 1 TTL: 1000000");
        call(EtcdMethods.LEASE_GRANT, "ID: 2 TTL: 1000000");
        for (int batch = 0; batch < 12; batch++) {
            StringBuilder puts = new StringBuilder();
            for (int i = 0; i < 100; i++) {
                puts.append("success { request_put { key: 'k%s' value: '%s' lease: 1 } }"
                        .formatted(random.nextLong() + "k".repeat(900), random.nextLong() + "v".repeat(1600)));
            }
            call(EtcdMethods.KV_TXN, puts.toString());
        }
        call(EtcdMethods.ELECTION_CAMPAIGN, CanceledRequests.ELECTION + "lease: 1");
        call(EtcdMethods.AUTH_USER_ADD, "name: 'root' password: 'pw'");
        call(EtcdMethods.AUTH_USER_GRANT_ROLE, "user: 'root' role: 'root'");
        logIn();
    }

    private void logIn() {
        callIgnoringError(EtcdMethods.AUTH_ENABLE, "");
        token = ((AuthenticateResponse) call(EtcdMethods.AUTHENTICATE, "name: 'root' password: 'pw'")).getToken();
        root = CancelingClient.withToken(root, token);
    }

    /** Undoes the requests that took effect before they were canceled. */
    private void undoChanges() {
        logIn();
        callIgnoringError(EtcdMethods.LEASE_REVOKE, "ID: 3");
        callIgnoringError(EtcdMethods.AUTH_USER_DELETE, "name: 'u'");
        callIgnoringError(EtcdMethods.AUTH_ROLE_DELETE, "role: 'r'");
    }

    private void cancelEveryMethod(String transport) throws Exception {
        List<EtcdMethods> methods = new ArrayList<>(List.of(EtcdMethods.values()));
        Collections.shuffle(methods, random);
        // These two can invalidate the token, after which no call would reach its handler.
        methods.sort(Comparator.comparing(
                method -> method == EtcdMethods.AUTH_DISABLE || method == EtcdMethods.AUTH_ENABLE));
        for (EtcdMethods method : methods) {
            String path = CanceledRequests.jsonPath(method);
            if (!method.name().matches(METHODS) || (transport.equals("http") && path == null)) {
                continue;
            }
            if (transport.equals("http")) {
                String response = new CancelingClient(ports, token, 0).exchange("GET /v3/" + path, new byte[0]);
                assertThat(response).as(path).doesNotStartWith("HTTP/1.1 404");
            }
            for (String text : CanceledRequests.of(method, ports.peerUrl())) {
                Message request = CanceledRequests.parse(method, text);
                // A stream has more states in which a cancellation can arrive.
                fromAllClients(
                        method.kind() == MethodKind.UNARY ? CLIENTS : 3 * CLIENTS,
                        switch (transport) {
                            case "http" -> client -> client.json(path, request);
                            case "console" -> client -> client.console(method, request);
                            default -> client -> client.grpc(root, method, request);
                        });
            }
        }
    }

    private void cancelV2() throws Exception {
        // The v2 API caches a token, and learns only from a request that disabling auth has invalidated it.
        new CancelingClient(ports, token, 0).exchange("GET /v2/keys/d", new byte[0]);
        for (int i = 0; i < 20; i++) {
            new CancelingClient(ports, token, 0)
                    .complete("PUT /v2/keys/d/" + i + "?value=" + "v".repeat(2000), new byte[0]);
        }
        for (String target : CanceledRequests.V2) {
            fromAllClients(CLIENTS, client -> client.abandon(target, new byte[0]));
        }
    }

    private void fromAllClients(int count, Attempt attempt) throws Exception {
        List<Future<?>> results = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < count; i++) {
                CancelingClient client = new CancelingClient(ports, token, random.nextLong());
                results.add(threads.submit(() -> {
                    attempt.run(client);
                    return null;
                }));
            }
        }
        for (Future<?> result : results) {
            result.get();
        }
    }

    /** Returns the gauges, and for each method the number of calls that have begun but not ended. */
    private Map<String, Long> gauges() throws IOException {
        Map<String, Long> values = new TreeMap<>();
        for (String line : Metrics.of(metrics.client()).lines()) {
            boolean started = line.startsWith("grpc_server_started_total");
            if (started || line.startsWith("grpc_server_handled_total")) {
                values.merge(
                        line.replaceAll(".*grpc_method=\"(\\w+)\".*", "open $1"),
                        started ? value(line) : -value(line),
                        Long::sum);
            } else if (GAUGES.stream().anyMatch(line::startsWith)) {
                values.put(line.substring(0, line.lastIndexOf(' ')), value(line));
            }
        }
        assertThat(values).containsKey("quoin_memory_account_bytes{account=\"watches\"}");
        return values;
    }

    private static long value(String line) {
        return (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1));
    }

    private Message call(EtcdMethods method, String request) {
        return root.call(method, CanceledRequests.parse(method, request), Message.class);
    }

    private void callIgnoringError(EtcdMethods method, String request) {
        root.callAsync(method, CanceledRequests.parse(method, request))
                .exceptionally(_ -> null)
                .join();
    }
}
