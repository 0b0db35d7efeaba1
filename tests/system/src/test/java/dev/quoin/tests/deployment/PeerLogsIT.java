package dev.quoin.tests.deployment;

import dev.quoin.testkit.auth.Authority;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the log lines by which operators and start scripts recognize the state of a peer connection. */
class PeerLogsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    private Path directory;

    private final List<Ports> ports = List.of(Ports.free(), Ports.free());

    @Test
    void bothMembersLogACertificateForAnotherHost() throws IOException {
        Authority authority = Authority.named("ca");
        Files.writeString(directory.resolve("ca.crt"), authority.pem());
        authority.certificate("m0").hosts("127.0.0.1").issue().write(directory, "m0");
        authority.certificate("m1").hosts("192.0.2.1").issue().write(directory, "m1");
        try (Node right = secured(0).launch();
                Node wrong = secured(1).launch()) {
            awaitLine(right, "failed to reach peer", "certificate is valid for 192.0.2.1, not 127.0.0.1");
            String explanation = "peer certificate is valid for 192.0.2.1, not for its URL " + url("https", 1);
            awaitLine(wrong, "refused a peer", explanation);
            awaitLine(wrong, "failed to reach peer", explanation);

            authority.certificate("m1").hosts("127.0.0.1").issue().write(directory, "m1");
            awaitLine(right, "established TCP streaming connection with remote peer", "remote-peer-id");
            awaitLine(wrong, "established TCP streaming connection with remote peer", "remote-peer-id");
        }
    }

    /** Bitnami's start script matches this field exactly. */
    @Test
    void logsAClusterIdMismatchInEtcdsWords() {
        try (Node first = member("http", 0).launch();
                Node second = member("http", 1)
                        .flag("--initial-cluster-token", "other")
                        .launch()) {
            awaitLine(first, "\"error\":\"cluster ID mismatch\"", "remote-peer-id");
            awaitLine(second, "\"error\":\"cluster ID mismatch\"", "remote-peer-id");
        }
    }

    private NodeSpec secured(int index) {
        return member("https", index)
                .flag(
                        "--peer-cert-file",
                        directory.resolve("m" + index + ".crt").toString())
                .flag("--peer-key-file", directory.resolve("m" + index + ".key").toString())
                .flag("--peer-trusted-ca-file", directory.resolve("ca.crt").toString())
                .flag("--peer-client-cert-auth", "true");
    }

    private NodeSpec member(String scheme, int index) {
        return NodeSpec.on(ports.get(index), ServerProgram.underTest(), directory.resolve("data" + index))
                .flag("--name", "m" + index)
                .flag("--listen-peer-urls", url(scheme, index))
                .flag("--initial-advertise-peer-urls", url(scheme, index))
                .flag("--initial-cluster", "m0=" + url(scheme, 0) + ",m1=" + url(scheme, 1));
    }

    private String url(String scheme, int index) {
        return scheme + "://127.0.0.1:" + ports.get(index).peer();
    }

    private static void awaitLine(Node node, String first, String second) {
        node.log().awaitLine(line -> line.contains(first) && line.contains(second), TIMEOUT, first + ", " + second);
    }
}
