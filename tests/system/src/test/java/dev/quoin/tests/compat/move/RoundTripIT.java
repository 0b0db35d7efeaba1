package dev.quoin.tests.compat.move;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ProcessCluster;
import dev.quoin.tests.harness.ServerProgram;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that members rejoin their cluster after their data is exported to etcd's format and then imported again. */
@Tag("gate")
class RoundTripIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int MEMBERS = 3;

    @TempDir
    Path folder;

    private ProcessCluster cluster;

    @BeforeEach
    void addMembers() {
        cluster = ProcessCluster.of(folder, MEMBERS);
    }

    @AfterEach
    void end() {
        cluster.close();
    }

    private NodeSpec spec(int member, String directory) {
        return cluster.reconfigure("m" + member, ServerProgram.underTest(), folder.resolve(directory + member));
    }

    private void launch(String directory) {
        IntStream.range(0, MEMBERS).forEach(member -> cluster.launch(spec(member, directory)));
        cluster.nodes().forEach(Node::awaitReady);
    }

    /** Exports a member and imports it into another directory. */
    private void move(int member, String from, String to) {
        Path etcd = folder.resolve(to + "-etcd" + member);
        quoinutl("export", "--data-dir", folder.resolve(from + member).toString(), "--to-etcd", etcd.toString());
        quoinutl(
                "import",
                "--from-etcd",
                etcd.toString(),
                "--data-dir",
                folder.resolve(to + member).toString());
    }

    private static void quoinutl(String... arguments) {
        Path tool = ServerProgram.underTest().executable().resolveSibling("quoinutl");
        List<String> words =
                Stream.concat(Stream.of(tool.toString()), Stream.of(arguments)).toList();
        CommandResult result = new Command(words).run("", TIMEOUT);
        assertThat(result.exitCode()).as("%s: %s", words, result).isZero();
    }

    /** Puts a key, retrying during leader elections. */
    private void put(int member, String key) {
        PutRequest request = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8("value"))
                .build();
        long end = System.nanoTime() + TIMEOUT.toNanos();
        try (ApiClient client = new ApiClient(cluster.node(member).ports())) {
            while (true) {
                try {
                    client.call(EtcdMethods.KV_PUT, request, PutResponse.class);
                    return;
                } catch (StatusRuntimeException e) {
                    if (System.nanoTime() - end > 0) {
                        throw e;
                    }
                }
            }
        }
    }

    /** Returns all keys with a linearizable read, which proves that the member can reach the leader. */
    private List<String> keys(int member) {
        try (ApiClient client = new ApiClient(cluster.node(member).ports())) {
            ByteString everything = ByteString.copyFrom(new byte[1]);
            RangeRequest request = RangeRequest.newBuilder()
                    .setKey(everything)
                    .setRangeEnd(everything)
                    .build();
            return client.call(EtcdMethods.KV_RANGE, request, RangeResponse.class).getKvsList().stream()
                    .map(kv -> kv.getKey().toStringUtf8())
                    .toList();
        }
    }

    @Test
    void exportsAndImportsStoppedCluster() {
        launch("first");
        put(0, "before");
        cluster.nodes().forEach(Node::terminate);
        for (int member = 0; member < MEMBERS; member++) {
            move(member, "first", "second");
        }
        launch("second");
        put(1, "then");
        for (int member = 0; member < MEMBERS; member++) {
            assertThat(keys(member)).as("member %d", member).containsExactly("before", "then");
        }
    }

    private String clusterVersion(Ports node) {
        try (ApiClient client = new ApiClient(node)) {
            return client.call(EtcdMethods.MAINTENANCE_STATUS, StatusRequest.getDefaultInstance(), StatusResponse.class)
                    .getStorageVersion();
        }
    }

    /** The cluster version rises to the members' version, and persists across a restart. */
    @Test
    void upgradesClusterVersionAfterRestoringOlderBackup() {
        NodeSpec first = NodeSpec.of(ServerProgram.underTest(), folder.resolve("first"));
        try (Node node = first.start()) {
            node.terminate();
        }
        Path etcd = folder.resolve("etcd");
        quoinutl("export", "--data-dir=" + first.dataDir(), "--to-etcd=" + etcd, "--etcd-version=3.5");
        Path restored = folder.resolve("restored");
        NodeSpec second = NodeSpec.of(ServerProgram.underTest(), restored);
        String peerUrl = second.ports().peerUrl();
        quoinutl(
                "snapshot",
                "restore",
                etcd.resolve("member/snap/db").toString(),
                "--skip-hash-check",
                "--bump-revision=0",
                "--data-dir=" + restored,
                "--name=node",
                "--initial-cluster=node=" + peerUrl,
                "--initial-cluster-token=tests",
                "--initial-advertise-peer-urls=" + peerUrl);
        try (Node node = second.start()) {
            long end = System.nanoTime() + TIMEOUT.toNanos();
            while (!clusterVersion(node.ports()).equals("3.7.0")) {
                assertThat(System.nanoTime()).as("the version rises").isLessThan(end);
                LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
            }
            node.terminate();
        }
        try (Node node = second.start()) {
            assertThat(clusterVersion(node.ports())).isEqualTo("3.7.0");
        }
    }

    /** Kills one member at a time while the others keep running. A kill leaves the member's log ahead of its store. */
    @Test
    void exportsAndImportsOneMemberAtATime() {
        launch("first");
        put(0, "before");
        for (int member = 0; member < MEMBERS; member++) {
            cluster.node(member).kill();
            put((member + 1) % MEMBERS, "without-" + member);
            move(member, "first", "second");
            cluster.launch(spec(member, "second")).awaitReady();
            put(member, "with-" + member);
        }
        assertThat(keys(0))
                .containsExactly("before", "with-0", "with-1", "with-2", "without-0", "without-1", "without-2");
    }
}
