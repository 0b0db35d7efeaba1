package dev.quoin.transport.grpcjava;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.CertifiedKey;
import dev.quoin.api.auth.ClientCertificates;
import dev.quoin.api.auth.Credentials;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.api.transport.ClientTransport;
import dev.quoin.api.transport.ClientTransportContext;
import dev.quoin.api.transport.MethodKind;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.testkit.auth.Authority;
import dev.quoin.testkit.auth.IssuedCertificate;
import dev.quoin.testkit.transport.Outcome;
import dev.quoin.testkit.transport.TestApi;
import dev.quoin.testkit.transport.TransportClient;
import dev.quoin.testkit.transport.TransportHarness;
import dev.quoin.tests.harness.GrpcTestClient;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests client certificates as identities, delayed refusals, and rotation of the server certificate. */
final class TlsTest {
    private static final String METHOD = "/quoin.test.Kit/Who";

    private final Authority clients = Authority.named("clients");
    private final IssuedCertificate alice = clients.certificate("alice").issue();
    private final CompletableFuture<Optional<String>> verdict = new CompletableFuture<>();
    private final Changing authenticator = new Changing();
    private final TestApi api = new TestApi()
            .unary(
                    METHOD,
                    (call, request) ->
                            call.fail(StatusCode.ABORTED, call.identity().name()));
    private final ClientTransport transport = new GrpcJavaTransportProvider()
            .open(
                    Settings.spec().read(Map.of()),
                    new ClientTransportContext(
                            List.of(URI.create("https://127.0.0.1:0")), api, authenticator, TransportHarness.LIMITS));

    @AfterEach
    void close() {
        transport.close();
    }

    /** An authenticator that presents a server certificate from a CA that the test can replace. */
    private final class Changing implements Authenticator {
        private Authority servers = Authority.named("servers 1");
        private TlsMaterial material = material(1);

        private TlsMaterial material(long version) {
            IssuedCertificate own =
                    servers.certificate("server").hosts("127.0.0.1").issue();
            return TlsMaterial.of(
                    // etcd serves a chain with unrelated and repeated certificates.
                    new CertifiedKey(List.of(own.certificate(), clients.certificate(), own.certificate()), own.key()),
                    List.of(clients.certificate()),
                    ClientCertificates.REQUIRED,
                    version);
        }

        void change() {
            servers = Authority.named("servers 2");
            material = material(2);
        }

        @Override
        public Optional<TlsMaterial> tls(Listener listener) {
            return Optional.of(material);
        }

        @Override
        public Identity identify(Credentials credentials) {
            return new Identity(
                    credentials
                            .certificates()
                            .getFirst()
                            .getSubjectX500Principal()
                            .getName(),
                    "certificate");
        }

        @Override
        public CompletionStage<Optional<String>> admit(
                Listener listener, List<X509Certificate> chain, InetAddress remote) {
            return verdict;
        }

        @Override
        public void close() {}
    }

    private Outcome ask(InetSocketAddress address, Authority trusted, IssuedCertificate own) throws Exception {
        var tls = GrpcSslContexts.forClient()
                .trustManager(trusted.certificate())
                .keyManager(own.key(), own.certificate())
                .build();
        try (TransportClient client = new GrpcTestClient(
                NettyChannelBuilder.forAddress(address).sslContext(tls).build())) {
            TransportClient.ClientCall call = client.call(METHOD, MethodKind.UNARY, Map.of(), null);
            call.send(new byte[0]);
            call.halfClose();
            // Admit the connection while the call is already waiting. All connections share this future.
            verdict.completeAsync(Optional::empty);
            return call.outcome();
        }
    }

    @Test
    void identifiesUsersByCertificateAndReloadsCertificates() throws Exception {
        InetSocketAddress address = transport.start().getFirst();
        Authority first = authenticator.servers;
        assertThat(ask(address, first, alice)).isEqualTo(new Outcome(StatusCode.ABORTED, "CN=alice"));
        authenticator.change();
        assertThat(ask(address, first, alice).code()).isEqualTo(StatusCode.UNAVAILABLE);
        assertThat(ask(address, authenticator.servers, alice).code()).isEqualTo(StatusCode.ABORTED);
        IssuedCertificate stranger = first.certificate("alice").issue();
        assertThat(ask(address, authenticator.servers, stranger).code()).isEqualTo(StatusCode.UNAVAILABLE);
    }

    @Test
    void reportsReasonToRefusedClient() throws Exception {
        InetSocketAddress address = transport.start().getFirst();
        verdict.complete(Optional.of("tls: not from here"));
        assertThat(ask(address, authenticator.servers, alice))
                .isEqualTo(new Outcome(StatusCode.UNAVAILABLE, "tls: not from here"));
    }
}
