package dev.quoin.tests.compat.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.DefragmentRequest;
import dev.quoin.protocol.rpc.HashKVRequest;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.SnapshotRequest;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.ProcessCluster;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the same workload on an etcd cluster and on a Quoin cluster, and checks that both expose the same metrics. The
 * metrics that docs/compatibility.md lists are exempt.
 */
@Tag("gate")
class MetricsIT {
    private static final String DOCUMENT = "../../docs/compatibility.md";
    private static final Pattern MISSING =
            Pattern.compile("<!-- missing metrics: .*<!-- end of missing metrics -->", Pattern.DOTALL);

    private static final Pattern FIRST_CELL = Pattern.compile("(?m)^\\| ([^|]+) \\|");

    private static final Pattern METRIC =
            Pattern.compile("\\b(etcd|grpc_server|jvm|process|promhttp|quoin)(_[a-z]+)+\\b");

    /**
     * The metrics that appear in the dashboards and alerts of etcd and kube-prometheus. Each of these metrics must be
     * nonzero after the workload.
     */
    private static final List<String> READ_BY_DASHBOARDS = List.of(
            "etcd_disk_backend_commit_duration_seconds",
            "etcd_disk_wal_fsync_duration_seconds",
            "etcd_mvcc_db_total_size_in_bytes",
            "etcd_mvcc_db_total_size_in_use_in_bytes",
            "etcd_network_client_grpc_received_bytes_total",
            "etcd_network_client_grpc_sent_bytes_total",
            "etcd_network_peer_received_bytes_total",
            "etcd_network_peer_round_trip_time_seconds",
            "etcd_network_peer_sent_bytes_total",
            "etcd_server_has_leader",
            "etcd_server_leader_changes_seen_total",
            "etcd_server_proposals_applied_total",
            "etcd_server_proposals_committed_total",
            "etcd_server_quota_backend_bytes",
            "grpc_server_handled_total",
            "grpc_server_handling_seconds",
            "grpc_server_started_total",
            "process_cpu_seconds_total",
            "process_open_fds",
            "process_max_fds",
            "process_resident_memory_bytes",
            "process_start_time_seconds");

    /** Metrics that stay at zero in a healthy cluster. */
    private static final List<String> FAILURE_METRICS = List.of(
            "etcd_network_peer_sent_failures_total",
            "etcd_server_heartbeat_send_failures_total",
            "etcd_server_proposals_failed_total",
            "etcd_server_proposals_pending",
            "etcd_server_slow_apply_total");

    private static final int PUTS = 20;

    @TempDir
    Path folder;

    @Test
    void dashboardMetricsExistAndMatchEtcd() throws Exception {
        Scrape ours = scrape(ServerProgram.underTest(), "quoin");
        assertThat(ours.names()).containsAll(READ_BY_DASHBOARDS).containsAll(FAILURE_METRICS);
        assertThat(READ_BY_DASHBOARDS)
                .allSatisfy(name -> assertThat(ours.moved(name)).as(name).isTrue());
        assertThat(ours.names()).containsAll(readByOurs());
        Set<String> missing = missing();
        assertThat(ours.names()).doesNotContainAnyElementsOf(missing);

        Peer peer = Peer.findOfServedVersion().orElse(null);
        assumeTrue(peer != null, Peer.tooOld());
        Scrape etcds = scrape(peer.server(), "etcd");
        Map<String, String> expected = new TreeMap<>();
        Map<String, String> shown = new TreeMap<>();
        for (String name : etcds.names()) {
            if (!name.startsWith("go_") && !missing.contains(name)) {
                expected.put(name, etcds.shape(name));
                shown.put(name, ours.shape(name));
            }
        }
        assertThat(shown).isEqualTo(expected);
    }

    /**
     * Returns the metrics that appear in the dashboard and alerts under deploy/. Omits the metrics that exist only with
     * TLS certificates or a shared log.
     */
    private static Set<String> readByOurs() throws IOException {
        Set<String> names = new TreeSet<>();
        for (String file : List.of("dashboard.json", "alerts.yaml")) {
            METRIC.matcher(Files.readString(Path.of("../../deploy/monitoring", file)))
                    .results()
                    .map(name -> name.group().replaceAll("_(bucket|sum)$", ""))
                    .filter(name -> !name.matches("quoin_(tls|shared_log|postgres)_.*"))
                    .forEach(names::add);
        }
        assertThat(names).hasSizeGreaterThan(15);
        return names;
    }

    /** Returns the etcd metrics that the documentation lists as missing in Quoin. */
    private static Set<String> missing() throws IOException {
        Matcher table = MISSING.matcher(Files.readString(Path.of(DOCUMENT)));
        assertThat(table.find()).as("the missing metrics in " + DOCUMENT).isTrue();
        return FIRST_CELL
                .matcher(table.group())
                .results()
                .flatMap(cell -> METRIC.matcher(cell.group(1)).results())
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }

    private static void work(Node node) {
        try (ApiClient client = node.client()) {
            PutRequest quota = PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("__quoin/quota//metrics/"))
                    .setValue(ByteString.copyFromUtf8("v1 bytes=0 keys=100 writes-per-second=0"))
                    .build();
            client.call(EtcdMethods.KV_PUT, quota, Message.class);
            ByteString key = ByteString.copyFromUtf8("/metrics/" + node.ports().client());
            PutRequest put = PutRequest.newBuilder().setKey(key).setValue(key).build();
            for (int i = 0; i < PUTS; i++) {
                client.call(EtcdMethods.KV_PUT, put, Message.class);
            }
            client.call(
                    EtcdMethods.KV_TXN,
                    TxnRequest.newBuilder()
                            .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                            .build(),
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

    private Scrape scrape(ServerProgram program, String name) throws IOException, InterruptedException {
        List<Node> nodes = new ArrayList<>();
        try {
            specs(program, name).forEach(spec -> nodes.add(spec.launch()));
            nodes.forEach(Node::awaitReady);
            for (Node node : nodes) {
                work(node);
            }
            Scrape scrape = new Scrape();
            for (Node node : nodes) {
                scrape.add(node.ports().clientUrl() + "/metrics");
            }
            return scrape;
        } finally {
            nodes.forEach(Node::close);
        }
    }

    private List<NodeSpec> specs(ServerProgram program, String name) {
        return new ProcessCluster(program, "http", "http")
                        .addMembers(3, folder, name)
                        .flag("--metrics", "extensive")
                        .flag("--snapshot-count", "10")
                        .specs()
                        .stream()
                        .map(spec -> program.isQuoin()
                                ? spec.flag("--metrics-key-prefixes", "5")
                                        .flag("--audit-log", "-")
                                        .flag(
                                                "--backup-url",
                                                folder.resolve("archive")
                                                        .toUri()
                                                        .toString())
                                : spec)
                        .toList();
    }
}
