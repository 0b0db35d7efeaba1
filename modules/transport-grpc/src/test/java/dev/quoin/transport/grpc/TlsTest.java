package dev.quoin.transport.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.CertifiedKey;
import dev.quoin.api.auth.ClientCertificates;
import dev.quoin.api.auth.Credentials;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.ClientTransport;
import dev.quoin.api.transport.ClientTransportContext;
import dev.quoin.api.transport.MethodKind;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.net.client.NetOptions;
import dev.quoin.net.client.Port;
import dev.quoin.net.client.SharedTransport;
import dev.quoin.testkit.auth.Authority;
import dev.quoin.testkit.auth.IssuedCertificate;
import dev.quoin.testkit.transport.TestApi;
import dev.quoin.testkit.transport.TransportClient;
import dev.quoin.testkit.transport.TransportHarness;
import dev.quoin.tests.harness.GrpcTestClient;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests TLS with ALPN, client certificates, and certificate changes while the server runs. */
final class TlsTest {
    private static final String METHOD = "/quoin.test.Kit/Who";

    /** Key pairs shared between tests, because keytool takes 1 second for each. */
    private static final Map<String, KeyPair> MADE = new HashMap<>();

    @TempDir
    private Path directory;

    private final CompletableFuture<Call> seen = new CompletableFuture<>();
    private Map<String, String> net = Map.of();
    private KeyPair server;
    private KeyPair client;
    /** The CA for client certificates, or null if they are self-signed. */
    private X509Certificate trusted;

    private ClientTransport transport;

    /** A key and its self-signed certificate. */
    private record KeyPair(PrivateKey key, X509Certificate certificate) {}

    @BeforeEach
    void makeCertificates() throws Exception {
        server = keyPair("server");
        client = keyPair("client");
    }

    @AfterEach
    void close() {
        transport.close();
    }

    private KeyPair keyPair(String name) throws Exception {
        return keyPair(name, "secp256r1");
    }

    private KeyPair keyPair(String name, String curve) throws Exception {
        String which = name + " " + curve;
        if (!MADE.containsKey(which)) {
            MADE.put(which, newKeyPair(name, curve));
        }
        return MADE.get(which);
    }

    private KeyPair newKeyPair(String name, String curve) throws Exception {
        Path file = directory.resolve(name + ".p12");
        String keytool =
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        Process made = new ProcessBuilder(
                        keytool,
                        "-J-XX:TieredStopAtLevel=1",
                        "-J-XX:+UseSerialGC",
                        "-genkeypair",
                        "-keystore",
                        file.toString(),
                        "-storepass",
                        "changeit",
                        "-alias",
                        "it",
                        "-keyalg",
                        curve.startsWith("secp") ? "EC" : curve,
                        curve.startsWith("secp") ? "-groupname" : "-sigalg",
                        curve.startsWith("secp") ? curve : curve.equals("RSA") ? "SHA256withRSA" : curve,
                        "-dname",
                        "CN=" + name,
                        "-ext",
                        "SAN=ip:127.0.0.1,dns:localhost")
                .redirectErrorStream(true)
                .start();
        String said = new String(made.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
        assertThat(made.waitFor()).as(said).isZero();
        KeyStore store = KeyStore.getInstance(file.toFile(), "changeit".toCharArray());
        return new KeyPair((PrivateKey) store.getKey("it", "changeit".toCharArray()), (X509Certificate)
                store.getCertificate("it"));
    }

    /** Identifies users by their certificates, and presents the current server certificate. */
    private final class ByCertificate implements Authenticator {
        private final boolean required;
        volatile KeyPair shown = server;
        volatile long version = 1;

        ByCertificate(boolean required) {
            this.required = required;
        }

        @Override
        public Optional<TlsMaterial> tls(Listener listener) {
            return Optional.of(TlsMaterial.of(
                    new CertifiedKey(List.of(shown.certificate()), shown.key()),
                    List.of(trusted == null ? client.certificate() : trusted),
                    required ? ClientCertificates.REQUIRED : ClientCertificates.OPTIONAL,
                    version));
        }

        @Override
        public Identity identify(Credentials credentials) {
            return credentials.certificates().isEmpty()
                    ? Identity.anonymous()
                    : new Identity(
                            credentials
                                    .certificates()
                                    .getFirst()
                                    .getSubjectX500Principal()
                                    .getName(),
                            "certificate");
        }

        @Override
        public void close() {}
    }

    private InetSocketAddress start(Authenticator authenticator) {
        return startAll(authenticator, URI.create("https://127.0.0.1:0")).getFirst();
    }

    private List<InetSocketAddress> startAll(Authenticator authenticator, URI... urls) {
        TestApi api = new TestApi().unary(METHOD, (call, request) -> {
            seen.complete(call);
            call.complete(call.allocate(0));
        });
        GrpcClientTransportProvider provider = new GrpcClientTransportProvider();
        ClientTransportContext context =
                new ClientTransportContext(List.of(urls), api, authenticator, TransportHarness.LIMITS);
        transport = new SharedTransport(
                NetOptions.of(NetOptions.spec().read(net)),
                authenticator,
                List.of(new Port(
                        Authenticator.Listener.CLIENT,
                        context.listenUrls(),
                        List.of(provider.protocol(provider.configSpec().read(Map.of()), context)))));
        return transport.start();
    }

    private StatusCode ask(InetSocketAddress address, KeyPair trusted, KeyPair own) throws Exception {
        // The native library does not support every key type.
        SslContextBuilder tls = GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
                .trustManager(trusted.certificate());
        if (own != null) {
            tls.keyManager(own.key(), own.certificate());
        }
        try (TransportClient caller = new GrpcTestClient(
                NettyChannelBuilder.forAddress(address).sslContext(tls.build()).build())) {
            TransportClient.ClientCall call = caller.call(METHOD, MethodKind.UNARY, Map.of(), null);
            call.send(new byte[0]);
            call.halfClose();
            return call.outcome().code();
        }
    }

    @Test
    void aClientCertificateGivesAnIdentity() throws Exception {
        InetSocketAddress address = start(new ByCertificate(true));
        assertThat(ask(address, server, client)).isEqualTo(StatusCode.OK);
        assertThat(seen.get(30, TimeUnit.SECONDS).identity()).isEqualTo(new Identity("CN=client", "certificate"));
    }

    @Test
    void withoutARequiredCertificateThereIsNoConnection() throws Exception {
        InetSocketAddress address = start(new ByCertificate(true));
        assertThat(ask(address, server, null)).isEqualTo(StatusCode.UNAVAILABLE);
        assertThat(ask(address, server, server)).isEqualTo(StatusCode.UNAVAILABLE);
        assertThat(ask(address, server, client)).isEqualTo(StatusCode.OK);
    }

    @Test
    void withoutAnOptionalCertificateTheClientIsAnonymous() throws Exception {
        InetSocketAddress address = start(new ByCertificate(false));
        assertThat(ask(address, server, null)).isEqualTo(StatusCode.OK);
        assertThat(seen.get(30, TimeUnit.SECONDS).identity()).isEqualTo(Identity.anonymous());
    }

    @Test
    void presentsNewCertificateOnNextConnection() throws Exception {
        ByCertificate authenticator = new ByCertificate(true);
        InetSocketAddress address = start(authenticator);
        assertThat(ask(address, server, client)).isEqualTo(StatusCode.OK);
        KeyPair renewed = keyPair("renewed");
        authenticator.shown = renewed;
        authenticator.version = 2;
        assertThat(ask(address, server, client)).isEqualTo(StatusCode.UNAVAILABLE);
        assertThat(ask(address, renewed, client)).isEqualTo(StatusCode.OK);
    }

    /** Tests Java's TLS implementation. BoringSSL needs no such test, because it refuses renegotiation by default. */
    @Test
    void refusesRenegotiation() throws Exception {
        net = Map.of("native-tls", "false");
        InetSocketAddress address = start(new ByCertificate(false));
        try (SSLSocket socket = open(address)) {
            socket.startHandshake();
            assertThatThrownBy(() -> {
                        socket.startHandshake();
                        socket.getInputStream().read();
                    })
                    .isInstanceOf(IOException.class)
                    .isNotInstanceOf(SocketTimeoutException.class);
        }
        try (SSLSocket next = open(address)) {
            next.startHandshake();
        }
    }

    private static SSLSocket open(InetSocketAddress address) throws Exception {
        SSLContext trustful = SSLContext.getInstance("TLS");
        trustful.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        SSLSocket socket =
                (SSLSocket) trustful.getSocketFactory().createSocket(address.getAddress(), address.getPort());
        socket.setEnabledProtocols(new String[] {"TLSv1.2"});
        socket.setSoTimeout(30_000);
        return socket;
    }

    @ParameterizedTest
    @CsvSource({"ed25519, secp256r1", "secp521r1, ed25519"})
    @Tag("full")
    void supportsEveryKeyType(String own, String others) throws Exception {
        server = keyPair("served", own);
        client = keyPair("asking", others);
        InetSocketAddress address = start(new ByCertificate(true));
        assertThat(ask(address, server, client)).isEqualTo(StatusCode.OK);
        assertThat(ask(address, server, null)).isEqualTo(StatusCode.UNAVAILABLE);
    }

    /** Health checks behind a load balancer share the client's address. They close early, or have no certificate. */
    @ParameterizedTest
    @ValueSource(strings = {"Ed25519", "secp521r1"})
    void servesEveryConnectionOfUnusualKeyTypeBesideHealthChecks(String kind) throws Exception {
        issueClient(kind);
        InetSocketAddress address = start(new ByCertificate(true));
        assertThat(ask(address, server, client)).isEqualTo(StatusCode.OK);

        assertThat(ask(address, server, null)).isEqualTo(StatusCode.UNAVAILABLE);
        assertThat(ask(address, server, client)).isEqualTo(StatusCode.OK);

        try (Socket closing = new Socket(address.getAddress(), address.getPort())) {
            closing.getOutputStream().write(clientHello());
            assertThat(closing.getInputStream().read()).isNotNegative();
        }
        assertThat(ask(address, server, client)).isEqualTo(StatusCode.OK);
    }

    /** Returns the ClientHello of a Java client. */
    private static byte[] clientHello() throws Exception {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine("localhost", 1);
        engine.setUseClientMode(true);
        ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), hello);
        return Arrays.copyOf(hello.array(), hello.position());
    }

    @Test
    void servesEd25519ClientWithJavaTls() throws Exception {
        issueClient("Ed25519");
        net = Map.of("native-tls", "false");
        assertThat(ask(start(new ByCertificate(true)), server, client)).isEqualTo(StatusCode.OK);
    }

    /** Issues a client certificate from a CA with an ordinary key type. */
    private void issueClient(String kind) throws Exception {
        Authority authority = Authority.named("ca");
        boolean curve = kind.startsWith("secp");
        KeyPairGenerator generator = KeyPairGenerator.getInstance(curve ? "EC" : kind);
        if (curve) {
            generator.initialize(new ECGenParameterSpec(kind));
        }
        IssuedCertificate issued = authority
                .certificate("client")
                .with(generator.generateKeyPair())
                .issue();
        client = new KeyPair(issued.key(), issued.certificate());
        trusted = authority.certificate();
    }

    @Test
    void clearTextAndTlsShareAPort() throws Exception {
        int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        List<InetSocketAddress> bound = startAll(
                new ByCertificate(true),
                URI.create("http://127.0.0.1:" + port),
                URI.create("https://127.0.0.1:" + port));
        assertThat(bound).hasSize(2).containsOnly(new InetSocketAddress("127.0.0.1", port));
        assertThat(ask(bound.getFirst(), server, client)).isEqualTo(StatusCode.OK);
        assertThat(ask(bound.getFirst(), server, null)).isEqualTo(StatusCode.UNAVAILABLE);
        try (RawConnection clear = RawConnection.open(bound.getFirst())) {
            assertThat(clear.call(1, METHOD, new byte[0]).status()).isEqualTo("0");
        }
    }

    @Test
    void closesPlaintextConnectionOnTlsPort() throws Exception {
        InetSocketAddress address = start(new ByCertificate(false));
        try (RawConnection clear = RawConnection.open(address)) {
            clear.assertEnded();
        }
        assertThat(ask(address, server, client)).isEqualTo(StatusCode.OK);
    }
}
