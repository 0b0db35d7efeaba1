package dev.quoin.testkit.transport;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.Authenticator.Listener;
import dev.quoin.api.auth.CertifiedKey;
import dev.quoin.api.auth.ClientCertificates;
import dev.quoin.api.auth.Credentials;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.api.auth.TlsRules;
import dev.quoin.api.auth.Trust;
import dev.quoin.api.config.ConfigException;
import dev.quoin.api.transport.ClientTransport;
import dev.quoin.api.transport.ClientTransportContext;
import dev.quoin.api.transport.ClientTransportProvider;
import dev.quoin.api.transport.TransportException;
import dev.quoin.testkit.auth.Authority;
import dev.quoin.testkit.auth.IssuedCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;

/** Starts transports with TLS material that a test controls, and closes them afterwards. */
public final class ListenerHarness {
    private static final int TIMEOUT_MILLIS = 30_000;

    final Authority authority = Authority.named("kit");

    private final ClientTransportProvider provider;
    private final Map<String, String> settings;
    private final Deque<AutoCloseable> opened = new ConcurrentLinkedDeque<>();
    private final AtomicLong version = new AtomicLong();
    private volatile @Nullable TlsMaterial material;

    ListenerHarness(ClientTransportProvider provider, Map<String, String> settings) {
        this.provider = provider;
        this.settings = settings;
    }

    /** Issues a new server certificate, and makes it the current TLS material. */
    X509Certificate configure(ClientCertificates policy, TlsRules rules) {
        IssuedCertificate server =
                authority.certificate("server").hosts("127.0.0.1").issue();
        CertifiedKey key = new CertifiedKey(List.of(server.chain()), server.key());
        X509ExtendedTrustManager trust = Trust.in(List.of(authority.certificate()));
        material = new TlsMaterial(key, key, policy, trust, trust, rules, version.incrementAndGet());
        return server.certificate();
    }

    ClientTransport open(TestApi api, String... urls) {
        ClientTransportContext context = new ClientTransportContext(
                Stream.of(urls).map(URI::create).toList(), api, new ByCertificate(), TransportHarness.LIMITS);
        return closeLater(provider.open(provider.configSpec().read(settings), context));
    }

    /** Starts a transport with TLS. A transport that refuses TLS outright is safe, so the test is then skipped. */
    InetSocketAddress startTls(TestApi api, ClientCertificates policy) {
        configure(policy, TlsRules.DEFAULT);
        try {
            return open(api, "https://127.0.0.1:0").start().getFirst();
        } catch (TransportException | ConfigException e) {
            return Assumptions.abort("the transport refuses https: " + e.getMessage());
        }
    }

    Socket connect(InetSocketAddress address) throws IOException {
        Socket socket = closeLater(new Socket(address.getAddress(), address.getPort()));
        socket.setSoTimeout(TIMEOUT_MILLIS);
        return socket;
    }

    /** Completes a handshake. It uses TLS 1.2, in which a client learns at once that its certificate is refused. */
    SSLSocket handshake(InetSocketAddress address, @Nullable IssuedCertificate client) throws Exception {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        if (client != null) {
            store.setKeyEntry("client", client.key(), new char[0], client.chain());
        }
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLSv1.2");
        context.init(keys.getKeyManagers(), new TrustManager[] {Trust.in(List.of(authority.certificate()))}, null);
        SSLSocket socket = (SSLSocket)
                context.getSocketFactory().createSocket(connect(address), "127.0.0.1", address.getPort(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2", "http/1.1", provider.name()});
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    /** Returns a plain address whose first connection is forwarded to the socket, so that clients need no TLS. */
    InetSocketAddress tunnel(Socket secure) throws IOException {
        ServerSocket listener = closeLater(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
        Thread.ofVirtual().start(() -> {
            try (listener) {
                Socket plain = closeLater(listener.accept());
                Thread.ofVirtual().start(() -> forward(plain, secure));
                Thread.ofVirtual().start(() -> forward(secure, plain));
            } catch (IOException ended) {
                // The test ended before its client connected.
            }
        });
        return (InetSocketAddress) listener.getLocalSocketAddress();
    }

    private static void forward(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException closed) {
            // Closing the other socket passes the failure on.
        }
    }

    private <T extends AutoCloseable> T closeLater(T resource) {
        opened.addFirst(resource);
        return resource;
    }

    void close() throws Exception {
        for (AutoCloseable resource : opened) {
            resource.close();
        }
    }

    /** Takes a certificate's subject as the user name, and admits every client except {@code CN=banned}. */
    private final class ByCertificate implements Authenticator {
        @Override
        public Optional<TlsMaterial> tls(Listener listener) {
            return listener == Listener.CLIENT ? Optional.ofNullable(material) : Optional.empty();
        }

        @Override
        public Identity identify(Credentials credentials) {
            return credentials.certificates().isEmpty()
                    ? Identity.anonymous()
                    : new Identity(subject(credentials.certificates()), Identity.CERTIFICATE);
        }

        @Override
        public CompletionStage<Optional<String>> admit(
                Listener listener, List<X509Certificate> chain, InetAddress remote) {
            return CompletableFuture.supplyAsync(
                    () -> Optional.of(subject(chain)).filter("CN=banned"::equals));
        }

        private static String subject(List<X509Certificate> chain) {
            return chain.getFirst().getSubjectX500Principal().getName();
        }

        @Override
        public void close() {}
    }
}
