package dev.quoin.tests.robustness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.MemberAddRequest;
import dev.quoin.protocol.rpc.MemberAddResponse;
import dev.quoin.testkit.auth.Authority;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Handshake;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ProcessCluster;
import dev.quoin.tests.harness.Programs;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a member names a condition that passes by itself, waits, and then serves without a restart. */
class WaitingStartsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int ENDED_BY_SIGTERM = 143;

    @TempDir
    private Path directory;

    @Test
    @Tag("gate")
    void clusterFormsOnceItsCaIsValid() throws IOException {
        Authority authority = Authority.validFrom("ca", Instant.now().plusSeconds(10));
        authority.certificate("m").hosts("127.0.0.1").issue().write(directory, "m");
        Path ca = Files.writeString(directory.resolve("ca.crt"), authority.pem());
        try (ProcessCluster cluster =
                new ProcessCluster(ServerProgram.underTest(), "https", "https").addMembers(2, directory, "m")) {
            for (String side : List.of("--", "--peer-")) {
                cluster.flag(side + "cert-file", directory.resolve("m.crt").toString())
                        .flag(side + "key-file", directory.resolve("m.key").toString())
                        .flag(side + "trusted-ca-file", ca.toString());
            }

            cluster.launch().awaitReady(TIMEOUT);

            assertThat(Instant.now())
                    .isAfter(authority.certificate().getNotBefore().toInstant());
            int port = cluster.node(0).ports().client();
            assertThat(Handshake.isAccepted(port, authority.certificate("a").issue(), authority))
                    .isTrue();
        }
    }

    @Test
    @Tag("gate")
    void joinsOnceItsPeerIsUp() {
        NodeSpec first = member("first");
        NodeSpec joining = member("joining").flag("--initial-cluster-state", "existing");
        first.flag("--initial-cluster", "first=" + first.advertisedPeerUrl());
        joining.flag("--initial-cluster", ProcessCluster.initialCluster(Stream.of(first, joining)));
        try (Node node = first.start();
                ApiClient client = node.client()) {
            MemberAddRequest add = MemberAddRequest.newBuilder()
                    .addPeerURLs(joining.advertisedPeerUrl())
                    .build();
            client.call(EtcdMethods.MEMBER_ADD, add, MemberAddResponse.class);
            node.terminate();
        }
        try (Node waiting = awaitWaiting(joining, "cannot fetch cluster info");
                Node _ = first.launch()) {
            waiting.awaitReady(TIMEOUT);
        }
    }

    /** The member runs in a network namespace of its own. */
    @Test
    @Tag("gate")
    void listensOnceItsAddressIsAssigned() {
        assumeTrue(
                Programs.onPath("ip").isPresent()
                        && Programs.onPath("unshare").isPresent()
                        && new Command(List.of("unshare", "--net", "true"))
                                        .run("", TIMEOUT)
                                        .exitCode()
                                == 0,
                "requires root and iproute2");
        NodeSpec member = member("m")
                .flag("--listen-client-urls", "http://192.0.2.1:2379")
                .through(List.of("unshare", "--net", "sh", "-c", "ip link set lo up && exec \"$0\" \"$@\""));
        member.flag("--initial-cluster", "m=" + member.advertisedPeerUrl());
        try (Node stopped = awaitWaiting(member, "cannot assign requested address")) {
            assertThat(stopped.terminate()).isEqualTo(ENDED_BY_SIGTERM);
        }
        try (Node waiting = awaitWaiting(member, "cannot assign requested address")) {
            String namespace = "--net=/proc/" + waiting.pid() + "/ns/net";
            new Command(List.of("nsenter", namespace, "ip", "address", "add", "192.0.2.1/32", "dev", "lo"))
                    .run("", TIMEOUT)
                    .expectSuccess();
            waiting.awaitReady(TIMEOUT);
        }
    }

    @Test
    void foundsOnceItsNameResolves() throws IOException {
        Path hosts = Files.writeString(directory.resolve("hosts"), "");
        NodeSpec member = member("m").environment("QUOIN_JAVA_OPTS", "-Djdk.net.hosts.file=" + hosts);
        member.flag("--initial-cluster", "m=http://late.test:" + member.ports().peer());
        try (Node waiting = awaitWaiting(member, "DNS lookup failed")) {
            Files.writeString(hosts, "127.0.0.1 late.test\n");
            waiting.awaitReady(TIMEOUT);
        }
    }

    private NodeSpec member(String name) {
        return NodeSpec.of(ServerProgram.underTest(), directory.resolve(name)).flag("--name", name);
    }

    private static Node awaitWaiting(NodeSpec member, String reason) {
        Node node = member.launch();
        try {
            node.log().awaitLine(line -> line.contains("waiting to") && line.contains(reason), TIMEOUT, reason);
            return node;
        } catch (AssertionError e) {
            node.close();
            throw e;
        }
    }
}
