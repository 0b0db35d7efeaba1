package dev.quoin.tests.cluster.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.protocol.rpc.MemberListRequest;
import dev.quoin.protocol.rpc.MemberListResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests bootstrapping through another cluster with {@code --discovery-token} and {@code --discovery-endpoints}. */
class DiscoveryIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private final List<Node> nodes = new ArrayList<>();

    @AfterEach
    void close() {
        nodes.forEach(Node::close);
    }

    @Test
    void discoversPeersThroughQuoin() throws Exception {
        try (RegistryNode registry = new RegistryNode(ServerProgram.underTest(), directory)) {
            findEachOther(registry);
            refuseOneTooMany(registry);
            refuseBadTokens(registry);
        }
    }

    @Test
    void discoversPeersThroughEtcd() throws Exception {
        assumeTrue(Peer.find().isPresent(), Peer.missing());
        try (RegistryNode registry = new RegistryNode(Peer.require().server(), directory)) {
            findEachOther(registry);
            refuseOneTooMany(registry);
        }
    }

    @Test
    void discoversPeersWithTlsAndAuth() throws Exception {
        try (RegistryNode registry = new RegistryNode(ServerProgram.underTest(), directory)) {
            registry.size("secure", "3");
            registry.admitOnly("finder", "secret");
            UnaryOperator<NodeSpec> user = spec -> spec.flag("--discovery-endpoints", registry.secureUrl())
                    .flag("--discovery-cacert", registry.authorityFile())
                    .flag("--discovery-cert", registry.memberFile("crt"))
                    .flag("--discovery-key", registry.memberFile("key"))
                    .flag("--discovery-dial-timeout", "1m")
                    .flag("--discovery-user", "finder");
            start("secure", registry, spec -> user.apply(spec).flag("--discovery-password", "secret"));
            NodeSpec stranger = user.apply(spec("m9", "secure", registry.url())).flag("--discovery-password", "wrong");
            refused(
                    stranger,
                    "failed to join discovery cluster (etcdserver: authentication failed, invalid user ID or password)");
        }
    }

    @Test
    void retriesUnreachableDiscoveryServiceUntilStopped() {
        String nowhere = Ports.free().clientUrl();
        Node node = spec("m0", "token", nowhere)
                .flag("--discovery-request-timeout", "200ms")
                .launch();
        nodes.add(node);
        node.log()
                .awaitLine(
                        line -> line.contains("retry connecting to discovery service")
                                && line.contains("context deadline exceeded"),
                        TIMEOUT,
                        "the discovery retry message");
        node.terminate();
        refused(
                spec("m1", "token", nowhere)
                        .flag("--discovery-user", "finder:secret")
                        .flag("--discovery-dial-timeout", "200ms"),
                "failed to join discovery cluster (context deadline exceeded)");
    }

    private void findEachOther(RegistryNode registry) {
        registry.size("first", "3");
        start("first", registry, spec -> spec);
    }

    private void start(String token, RegistryNode registry, UnaryOperator<NodeSpec> settings) {
        for (int i = 0; i < 3; i++) {
            nodes.add(settings.apply(spec("m" + i, token, registry.url())).launch());
        }
        nodes.forEach(Node::awaitReady);
        for (Node node : nodes) {
            try (ApiClient client = node.client()) {
                List<Member> members = client.call(
                                EtcdMethods.MEMBER_LIST,
                                MemberListRequest.getDefaultInstance(),
                                MemberListResponse.class)
                        .getMembersList();
                assertThat(members).extracting(Member::getName).containsExactlyInAnyOrder("m0", "m1", "m2");
            }
        }
    }

    private void refuseOneTooMany(RegistryNode registry) {
        refused(spec("m3", "first", registry.url()), "failed to join discovery cluster (discovery: cluster is full)");
    }

    private void refuseBadTokens(RegistryNode registry) {
        refused(
                spec("m4", "unknown", registry.url()),
                "failed to join discovery cluster (discovery: size key not found: /_etcd/registry/unknown/_config/size)");
        registry.size("odd", "some");
        refused(
                spec("m5", "odd", registry.url()),
                "failed to join discovery cluster (discovery: size key is bad: /_etcd/registry/odd/_config/size is"
                        + " \"some\")");
    }

    private static void refused(NodeSpec spec, String message) {
        CommandResult result = spec.command().run("", TIMEOUT);
        assertThat(result.exitCode()).as(result.errors()).isEqualTo(1);
        assertThat(result.errors().lines().filter(line -> !line.startsWith("{")))
                .containsExactly("quoin: " + message);
    }

    private NodeSpec spec(String name, String token, String endpoint) {
        return NodeSpec.on(Ports.free(), ServerProgram.underTest(), directory.resolve(name))
                .without("--initial-cluster")
                .without("--initial-cluster-token")
                .flag("--name", name)
                .flag("--discovery-token", token)
                .flag("--discovery-endpoints", endpoint);
    }
}
