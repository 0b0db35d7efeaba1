package dev.quoin.tests.security.tls;

import dev.quoin.testkit.auth.Authority;
import dev.quoin.testkit.auth.CertificateRequest;
import dev.quoin.testkit.auth.IssuedCertificate;
import dev.quoin.tests.harness.Handshake;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a member logs the URL and the reason when it connects to a peer with an invalid certificate. */
@Tag("gate")
class WrongMembersIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private final Authority authority = Authority.named("ca");
    private final List<SSLServerSocket> others = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        for (SSLServerSocket other : others) {
            other.close();
        }
    }

    /** Starts a fake peer that presents the certificate and sends no data. Returns its URL. */
    private String listen(IssuedCertificate shown, Authority trusted) {
        try {
            SSLServerSocket socket = (SSLServerSocket) Handshake.context(shown, trusted)
                    .getServerSocketFactory()
                    .createServerSocket(0, 10, InetAddress.getLoopbackAddress());
            socket.setNeedClientAuth(true);
            others.add(socket);
            Thread.ofPlatform().daemon().name("other member").start(() -> serve(socket));
            return "https://127.0.0.1:" + socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Serves each connection on its own thread, so that a silent connection does not block the later ones. */
    private static void serve(SSLServerSocket socket) {
        while (!socket.isClosed()) {
            try {
                SSLSocket connection = (SSLSocket) socket.accept();
                Thread.ofPlatform().daemon().name("other member's connection").start(() -> handshake(connection));
            } catch (IOException e) {
                // The test has closed the socket.
            }
        }
    }

    private static void handshake(SSLSocket connection) {
        try (connection) {
            connection.startHandshake();
            connection.getInputStream().readAllBytes();
        } catch (IOException e) {
            // The handshake was rejected, as expected.
        }
    }

    @Test
    void logsCertificateErrorOfEachPeer() throws Exception {
        Map<String, String> wrong = new LinkedHashMap<>();
        IssuedCertificate revoked = SecureMembers.member(authority);
        BadPeers.of(authority, revoked, CertificateRequest::forClients)
                .forEach((reason, shown) -> wrong.put(listen(shown, authority), reason));
        wrong.put(listen(SecureMembers.member(authority), Authority.named("other")), "remote error: tls: ");
        Files.write(directory.resolve("revoked.crl"), authority.revocationList(revoked));
        Files.writeString(directory.resolve("ca.crt"), authority.pem());
        authority.certificate("m").hosts("127.0.0.1").issue().write(directory, "member");
        Ports ports = Ports.free();
        StringBuilder cluster = new StringBuilder("node=" + SecureMembers.secure(ports.peerUrl()));
        wrong.keySet()
                .forEach(url -> cluster.append(",m")
                        .append(cluster.length())
                        .append('=')
                        .append(url));
        NodeSpec spec = NodeSpec.on(ports, ServerProgram.underTest(), directory.resolve("data"))
                .flag("--initial-cluster", cluster.toString())
                .flag("--listen-peer-urls", SecureMembers.secure(ports.peerUrl()))
                .flag("--initial-advertise-peer-urls", SecureMembers.secure(ports.peerUrl()))
                .flag("--peer-cert-file", directory.resolve("member.crt").toString())
                .flag("--peer-key-file", directory.resolve("member.key").toString())
                .flag("--peer-crl-file", directory.resolve("revoked.crl").toString())
                .flag("--peer-cert-allowed-cn", SecureMembers.PEER_NAME)
                .flag("--peer-trusted-ca-file", directory.resolve("ca.crt").toString());
        try (Node node = spec.launch()) {
            wrong.forEach((url, reason) -> node.log()
                    .awaitLine(
                            line -> line.contains(url)
                                    && line.replace("\\\"", "\"").contains(reason),
                            TIMEOUT,
                            url + ": " + reason));
        }
    }
}
