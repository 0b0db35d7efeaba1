package dev.quoin.tests.security.tls;

import dev.quoin.testkit.auth.Authority;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests two members that address each other by host name. Each name resolves to two addresses, and only the second
 * address accepts connections. A reverse lookup of that address returns several names. The certificates cover only the
 * last two of those names.
 */
class MemberNamesIT {
    private static final Duration START = Duration.ofMinutes(2);
    private static final String HOSTS = """
            127.0.0.1 localhost
            127.0.0.9 m0.cluster.test m1.cluster.test
            127.0.0.1 other.test m0.cluster.test m1.cluster.test
            """;

    @TempDir
    Path directory;

    @Test
    void membersConnectByHostName() throws Exception {
        Authority authority = Authority.named("ca");
        Files.writeString(directory.resolve("ca.crt"), authority.pem());
        authority.certificate("member").hosts("*.cluster.test").issue().write(directory, "member");
        Files.writeString(directory.resolve("hosts"), HOSTS);
        Ports first = Ports.free();
        Ports second = Ports.free();
        String cluster = "m0=" + url("m0", first) + ",m1=" + url("m1", second);
        try (Node one = spec("m0", first, cluster).launch();
                Node other = spec("m1", second, cluster).launch()) {
            one.awaitReady(START);
            other.awaitReady(START);
        }
    }

    private static String url(String name, Ports ports) {
        return "https://" + name + ".cluster.test:" + ports.peer();
    }

    private NodeSpec spec(String name, Ports ports, String cluster) {
        return NodeSpec.on(ports, ServerProgram.underTest(), directory.resolve("data-" + name))
                .environment(
                        "QUOIN_JAVA_OPTS",
                        Command.javaOptionsWith("-Djdk.net.hosts.file=" + directory.resolve("hosts")))
                .flag("--name", name)
                .flag("--initial-cluster", cluster)
                .flag("--listen-peer-urls", SecureMembers.secure(ports.peerUrl()))
                .flag("--initial-advertise-peer-urls", url(name, ports))
                .flag("--peer-cert-file", directory.resolve("member.crt").toString())
                .flag("--peer-key-file", directory.resolve("member.key").toString())
                .flag("--peer-trusted-ca-file", directory.resolve("ca.crt").toString())
                .flag("--peer-client-cert-auth", "true");
    }
}
