package dev.quoin.tests.security.tls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.auth.Authority;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ProcessCluster;
import dev.quoin.tests.harness.ServerProgram;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests two members that address each other by host name. Each name resolves to two addresses, and only the second
 * address accepts connections. A reverse lookup of that address returns several names. The certificates cover only the
 * names in cluster.test. One name has an underscore, as those of Docker Compose do, which the JDK rejects in URLs and
 * in TLS.
 */
class MemberNamesIT {
    private static final Duration START = Duration.ofMinutes(2);
    private static final String HOSTS = """
            127.0.0.1 localhost
            127.0.0.9 m0.cluster.test m_1.cluster.test
            127.0.0.1 other.test m0.cluster.test m_1.cluster.test app_etcd.cluster.test
            """;

    @TempDir
    Path directory;

    @Test
    void membersConnectByHostName() throws Exception {
        Authority authority = Authority.named("ca");
        Files.writeString(directory.resolve("ca.crt"), authority.pem());
        authority.certificate("member").hosts("*.cluster.test").issue().write(directory, "member");
        Files.writeString(directory.resolve("hosts"), HOSTS);
        Ports secure = Ports.free();
        String endpoint = "https://app_etcd.cluster.test:" + secure.client();
        try (ProcessCluster cluster = new ProcessCluster(ServerProgram.underTest(), "http", "https")) {
            NodeSpec first = add(cluster, "m0").flag("--transport", "grpc,http,console");
            NodeSpec second = add(cluster, "m_1").flag("--advertise-client-urls", endpoint);
            second.flag(
                    "--listen-client-urls",
                    second.ports().clientUrl() + "," + SecureMembers.secure(secure.clientUrl()));
            cluster.flag("--initial-cluster", ProcessCluster.initialCluster(cluster.specs().stream()));
            cluster.launch().awaitReady(START);
            String members = ctl(endpoint, "member", "list").expectSuccess().text();
            String id = members.lines()
                    .filter(line -> line.contains("m_1"))
                    .findFirst()
                    .orElseThrow()
                    .split(",", 2)[0];
            URLConnection console = URI.create(first.ports().clientUrl() + "/console/member/" + id + "/metrics")
                    .toURL()
                    .openConnection();
            console.setRequestProperty("x-quoin-console", "1");
            try (InputStream metrics = console.getInputStream()) {
                assertThat(metrics).asString(UTF_8).contains("etcd_server_has_leader");
            }
            ctl(endpoint, "member", "update", id, "--peer-urls=" + second.advertisedPeerUrl())
                    .expectSuccess();
        }
    }

    private CommandResult ctl(String endpoint, String... arguments) {
        List<String> words = new ArrayList<>(List.of(
                ServerProgram.underTest()
                        .executable()
                        .resolveSibling("quoinctl")
                        .toString(),
                "--endpoints=" + endpoint,
                "--command-timeout=30s",
                "--cacert=" + directory.resolve("ca.crt")));
        words.addAll(List.of(arguments));
        return new Command(words).with("QUOIN_JAVA_OPTS", hostsOption()).run("", START);
    }

    private String hostsOption() {
        return Command.javaOptionsWith("-Djdk.net.hosts.file=" + directory.resolve("hosts"));
    }

    private NodeSpec add(ProcessCluster cluster, String name) {
        NodeSpec spec = cluster.add(name, directory.resolve("data-" + name));
        return spec.environment("QUOIN_JAVA_OPTS", hostsOption())
                .flag("--cert-file", directory.resolve("member.crt").toString())
                .flag("--key-file", directory.resolve("member.key").toString())
                .flag(
                        "--initial-advertise-peer-urls",
                        "https://" + name + ".cluster.test:" + spec.ports().peer())
                .flag("--peer-cert-file", directory.resolve("member.crt").toString())
                .flag("--peer-key-file", directory.resolve("member.key").toString())
                .flag("--peer-trusted-ca-file", directory.resolve("ca.crt").toString())
                .flag("--peer-client-cert-auth", "true");
    }
}
