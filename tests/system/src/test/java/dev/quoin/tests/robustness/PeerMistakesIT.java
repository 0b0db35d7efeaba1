package dev.quoin.tests.robustness;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.MemberAddRequest;
import dev.quoin.protocol.rpc.MemberAddResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.protocol.rpc.ResponseHeader;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.harness.Table;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that misconfigured peers are rejected while the cluster keeps running. Each problem must be logged once per
 * state change, not once per packet.
 */
class PeerMistakesIT {
    private static final int ATTEMPTS = 40;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String REFUSED = "refused a peer";

    private final ServerProgram program = ServerProgram.underTest();
    private final Table table = new Table("mistake", "message", "lines");

    @TempDir
    private Path directory;

    @Test
    void rejectsUnknownPeers() throws Exception {
        NodeSpec spec = NodeSpec.of(program, directory.resolve("a"));
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            ResponseHeader self = put(client);
            String cluster = hex(self.getClusterId());
            String member = hex(self.getMemberId());
            String unknownId = hex(0x5757);
            greet(node, "a member of another cluster", "cluster ID mismatch", "1", hex(0xbad), unknownId, member);
            greet(node, "a future version", "protocol version 99 is not supported", "99", cluster, unknownId, member);
            greet(node, "wrong target member ID", "member ID mismatch", "1", cluster, unknownId, hex(0x77));
            greet(
                    node,
                    "sender uses this member's ID",
                    "does not belong to another member",
                    "1",
                    cluster,
                    member,
                    member);
            sendGarbage(node, "rubbish", new byte[] {1, 2, 3, 4, 5, 6, 7, 8, 9, 10});
            sendGarbage(node, "a web browser", "GET / HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            byte[] noise = new byte[4096];
            new SplittableRandom(5).nextBytes(noise);
            sendGarbage(node, "a lot of rubbish", noise);
            put(client);
        }
        table.print(program + ": unknown peers");
    }

    @Test
    void rejectsMisconfiguredMembers() {
        NodeSpec spec = NodeSpec.of(program, directory.resolve("a"));
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            put(client);
            Ports ports = Ports.free();
            String there = "node=" + spec.ports().peerUrl();
            String here = "b=" + ports.peerUrl();
            tryJoin("member was not added", ports, there + "," + here, "member count is unequal");
            MemberAddRequest add = MemberAddRequest.newBuilder()
                    .addPeerURLs(ports.peerUrl())
                    .setIsLearner(true)
                    .build();
            client.call(EtcdMethods.MEMBER_ADD, add, MemberAddResponse.class);
            String wrong = "node=" + Ports.free().peerUrl() + "," + there.replace("node=", "other=");
            tryJoin("other URLs than those that were added", ports, wrong, "couldn't find local name \"b\"");
            tryJoin(
                    "a member at another URL",
                    ports,
                    "node=" + spec.ports().peerUrl() + ",b=" + Ports.free().peerUrl(),
                    "PeerURLs: no match found");
            tryJoin("duplicate peer URL", ports, there + ",b=" + spec.ports().peerUrl(), "has duplicate url");
            Ports nobody = Ports.free();
            tryStart(
                    "a new cluster with a URL that it does not advertise",
                    member(ports, "b=" + nobody.peerUrl(), "new"),
                    "missing from --initial-advertise-peer-urls");
            // A correctly configured member can still join.
            try (Node joined = member(ports, there + "," + here, "existing").start()) {
                assertThat(joined.pid()).isPositive();
                put(client);
            }
        }
        table.print(program + ": misconfigured members");
    }

    @Test
    void logsUnreachablePeerOnce() {
        List<Ports> ports = List.of(Ports.free(), Ports.free(), Ports.free());
        String cluster = "m0=" + ports.get(0).peerUrl() + ",m1=" + ports.get(1).peerUrl() + ",m2="
                + ports.get(2).peerUrl();
        try (Node first = founder(ports.get(0), "m0", cluster).launch();
                Node second = founder(ports.get(1), "m1", cluster).launch()) {
            first.awaitReady();
            second.awaitReady();
            String url = ports.get(2).peerUrl();
            await("the unreachable peer is logged", () -> lines(first, "failed to reach peer", url) > 0);
            try (ApiClient client = first.client()) {
                for (int i = 0; i < 10 * ATTEMPTS; i++) {
                    put(client);
                }
            }
            long logged = lines(first, "failed to reach peer", url);
            table.row("a peer that cannot be reached", "failed to reach peer", Long.toString(logged));
            assertThat(logged).isEqualTo(1);
            try (Node third = founder(ports.get(2), "m2", cluster).start()) {
                await("the active peer is logged", () -> lines(first, "peer became active", url) > 0);
                assertThat(third.pid()).isPositive();
            }
        }
        table.print(program + ": a peer that cannot be reached");
    }

    private void greet(Node node, String mistake, String words, String... hello) {
        for (int i = 0; i < ATTEMPTS; i++) {
            try (FakePeer peer = new FakePeer(node.ports().peer())) {
                assertThat(peer.greet(hello[0], hello[1], hello[2], hello[3]))
                        .as(mistake)
                        .startsWith("FAILED_PRECONDITION: ")
                        .contains(words);
            }
        }
        await(mistake, () -> lines(node, REFUSED, words) > 0);
        long logged = lines(node, REFUSED, words);
        table.row(mistake, words, Long.toString(logged));
        assertThat(logged).as(mistake).isEqualTo(1);
    }

    private void sendGarbage(Node node, String mistake, byte[] bytes) throws IOException {
        long before = lines(node, REFUSED, "127.0.0.1", "not a peer");
        for (int i = 0; i < ATTEMPTS; i++) {
            try (Socket socket = new Socket("127.0.0.1", node.ports().peer())) {
                socket.setSoTimeout((int) TIMEOUT.toMillis());
                OutputStream out = socket.getOutputStream();
                out.write(bytes);
                out.flush();
                socket.shutdownOutput();
                socket.getInputStream().readAllBytes();
            } catch (java.net.SocketException e) {
                // The member closed the connection during the write.
            }
        }
        // Invalid data from the same host is logged again only if the error differs.
        await("a log line about " + mistake, () -> lines(node, REFUSED, "127.0.0.1", "not a peer") > 0);
        long logged = lines(node, REFUSED, "127.0.0.1", "not a peer") - before;
        table.row(mistake, REFUSED, Long.toString(logged));
        assertThat(logged).as("lines about " + mistake).isLessThanOrEqualTo(1);
    }

    private void tryJoin(String mistake, Ports ports, String cluster, String words) {
        tryStart(mistake, member(ports, cluster, "existing"), words);
    }

    private void tryStart(String mistake, NodeSpec spec, String words) {
        CommandResult result = spec.command().run("", TIMEOUT);
        List<String> said = result.errors()
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("{"))
                .toList();
        table.row(mistake, String.join(" / ", said), Integer.toString(said.size()));
        assertThat(result.exitCode()).as(mistake).isNotZero();
        assertThat(said).as(mistake).singleElement().asString().contains(words);
    }

    private NodeSpec member(Ports ports, String cluster, String state) {
        return NodeSpec.on(ports, program, directory.resolve("b"))
                .flag("--name", "b")
                .flag("--initial-cluster", cluster)
                .flag("--initial-cluster-state", state);
    }

    private NodeSpec founder(Ports ports, String name, String cluster) {
        return NodeSpec.on(ports, program, directory.resolve(name))
                .flag("--name", name)
                .flag("--initial-cluster", cluster);
    }

    private static ResponseHeader put(ApiClient client) {
        PutRequest request =
                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("key")).build();
        return client.call(EtcdMethods.KV_PUT, request, PutResponse.class).getHeader();
    }

    private static long lines(Node node, String... words) {
        return node.log().soFar().stream()
                .filter(line -> List.of(words).stream().allMatch(line::contains))
                .count();
    }

    private static void await(String what, BooleanSupplier condition) {
        long since = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - since).as(what).isLessThan(TimeUnit.SECONDS.toNanos(60));
            Thread.onSpinWait();
        }
    }

    private static String hex(long id) {
        return HexFormat.of().toHexDigits(id);
    }
}
