package dev.quoin.transport.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.CertifiedKey;
import dev.quoin.api.auth.ClientCertificates;
import dev.quoin.api.auth.Credentials;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.api.peer.PeerTransportContext;
import dev.quoin.testkit.auth.Authority;
import dev.quoin.testkit.auth.IssuedCertificate;
import dev.quoin.testkit.host.SimHost;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.ECGenParameterSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the peer port does not sign TLS handshakes on the event loop, which also runs Raft. */
final class PeerHandshakeTest {
    private final Set<String> keyUsers = ConcurrentHashMap.newKeySet();

    @ParameterizedTest
    @CsvSource({
        "RSA, TLSv1.3",
        "RSA, TLSv1.2",
        "secp256r1, TLSv1.3",
        "secp256r1, TLSv1.2",
        "secp384r1, TLSv1.3",
        "secp521r1, TLSv1.3",
        "secp521r1, TLSv1.2"
    })
    @Tag("full")
    void signsOnHandshakeThread(String keyType, String protocol) throws Exception {
        Authority authority = Authority.named("ca");
        IssuedCertificate issued =
                authority.certificate("member").with(keyPair(keyType)).issue();
        TlsMaterial material = TlsMaterial.of(
                new CertifiedKey(List.of(issued.certificate()), watched(issued.key())),
                List.of(authority.certificate()),
                ClientCertificates.NONE,
                1);
        SSLContext client = SSLContext.getInstance("TLS");
        client.init(null, new TrustManager[] {material.servers()}, null);
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        List<URI> urls = List.of(URI.create("https://127.0.0.1:" + port));
        GrpcPeerTransportProvider provider = new GrpcPeerTransportProvider();
        try (PeerTransport transport = provider.open(
                provider.configSpec().read(Map.of("peer-dial-timeout", "60s")),
                new PeerTransportContext(
                        SimHost.alone(1), new MemberIdentity(0xc1, 1), urls, urls, new Fixed(material), 1000))) {
            transport.start(new RecordingPeerHandler());
            try (SSLSocket socket = (SSLSocket) client.getSocketFactory().createSocket("127.0.0.1", port)) {
                socket.setEnabledProtocols(new String[] {protocol});
                socket.startHandshake();
            }
        }
        assertThat(keyUsers).containsExactly("peer-tls");
    }

    private static KeyPair keyPair(String type) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(type.equals("RSA") ? "RSA" : "EC");
        if (type.equals("RSA")) {
            generator.initialize(2048);
        } else {
            generator.initialize(new ECGenParameterSpec(type));
        }
        return generator.generateKeyPair();
    }

    /** Returns a key that records the threads that read its secret numbers. */
    private PrivateKey watched(PrivateKey key) {
        Class<?> type = key instanceof ECPrivateKey ? ECPrivateKey.class : RSAPrivateCrtKey.class;
        return (PrivateKey) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (Set.of("getS", "getPrimeP").contains(method.getName())) {
                        keyUsers.add(Thread.currentThread().getName());
                    }
                    return method.invoke(key, arguments);
                });
    }

    private record Fixed(TlsMaterial material) implements Authenticator {
        @Override
        public Optional<TlsMaterial> tls(Listener listener) {
            return Optional.of(material);
        }

        @Override
        public Identity identify(Credentials credentials) {
            return Identity.anonymous();
        }

        @Override
        public void close() {}
    }
}
