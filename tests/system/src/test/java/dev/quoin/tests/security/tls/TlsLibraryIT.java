package dev.quoin.tests.security.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.auth.Authority;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which TLS library serves a member's ports. Only Java's TLS offers the signature algorithm Ed448. */
class TlsLibraryIT {
    private static final String HOST = "127.0.0.1";

    @TempDir
    Path directory;

    @Test
    @Tag("gate")
    void healthChecksDoNotChangeTheNativeLibrary() throws Exception {
        try (Node node = spec().start()) {
            for (int port : List.of(node.ports().client(), node.ports().peer())) {
                for (int round = 0; round < 3; round++) {
                    abandonHandshake(port);
                    assertThat(acceptedSignatures(port))
                            .contains("Ed25519", "SHA512withECDSA")
                            .doesNotContain("Ed448");
                }
            }
        }
    }

    @Test
    void flagChoosesJavaTlsForClientsAndPeers() throws Exception {
        try (Node node = spec().flag("--net-native-tls", "false").start()) {
            assertThat(acceptedSignatures(node.ports().client())).contains("Ed448");
            assertThat(acceptedSignatures(node.ports().peer())).contains("Ed448");
        }
    }

    private NodeSpec spec() throws IOException {
        Authority authority = Authority.named("ca");
        Files.writeString(directory.resolve("ca.crt"), authority.pem());
        authority.certificate("member").hosts(HOST).issue().write(directory, "member");
        NodeSpec spec = NodeSpec.of(ServerProgram.underTest(), directory.resolve("data"));
        String peerUrl = SecureMembers.secure(spec.ports().peerUrl());
        String clientUrl = spec.ports().clientUrl();
        // The plaintext URL is for the harness.
        spec.urls(clientUrl + "," + SecureMembers.secure(clientUrl), peerUrl)
                .flag("--initial-cluster", "node=" + peerUrl);
        for (String side : List.of("--", "--peer-")) {
            spec.flag(side + "cert-file", directory.resolve("member.crt").toString())
                    .flag(side + "key-file", directory.resolve("member.key").toString())
                    .flag(side + "trusted-ca-file", directory.resolve("ca.crt").toString())
                    .flag(side + "client-cert-auth", "true");
        }
        return spec;
    }

    /** Sends a ClientHello, and waits until the member has seen that nothing follows. */
    private static void abandonHandshake(int port) throws IOException, GeneralSecurityException {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(true);
        ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), hello);
        try (Socket socket = new Socket(HOST, port)) {
            socket.getOutputStream().write(hello.array(), 0, hello.position());
            assertThat(socket.getInputStream().read()).isNotNegative();
            socket.shutdownOutput();
            socket.getInputStream().readAllBytes();
        }
    }

    /** Connects without a certificate, and returns the algorithms in the member's certificate request. */
    private static List<String> acceptedSignatures(int port) throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(HOST, port)) {
            socket.startHandshake();
            return List.of(((ExtendedSSLSession) socket.getSession()).getPeerSupportedSignatureAlgorithms());
        }
    }
}
