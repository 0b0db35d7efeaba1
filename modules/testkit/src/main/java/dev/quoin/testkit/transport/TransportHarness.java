package dev.quoin.testkit.transport;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.Credentials;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.api.transport.ClientTransport;
import dev.quoin.api.transport.ClientTransportContext;
import dev.quoin.api.transport.ClientTransportProvider;
import dev.quoin.api.transport.TransportLimits;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Starts transports for tests and closes them afterwards. */
public final class TransportHarness implements AutoCloseable {
    /** Limits that are high enough not to affect the tests. */
    public static final TransportLimits LIMITS = new TransportLimits(
            2 * 1024 * 1024, 1000, Duration.ofSeconds(5), Duration.ofHours(2), Duration.ofSeconds(20));

    private final ClientTransportProvider provider;
    private final TransportClient.Factory clients;
    private final List<AutoCloseable> open = new ArrayList<>();

    /** Creates a harness for this provider. */
    public TransportHarness(ClientTransportProvider provider, TransportClient.Factory clients) {
        this.provider = provider;
        this.clients = clients;
    }

    /** Opens a transport without starting it. */
    public ClientTransport open(TestApi api, TransportLimits limits, URI... urls) {
        ClientTransportContext context = new ClientTransportContext(List.of(urls), api, new ByToken(), limits);
        ClientTransport transport = provider.open(provider.configSpec().read(Map.of()), context);
        open.add(transport);
        return transport;
    }

    /** Starts a transport on a free loopback port. */
    public Running start(TestApi api, TransportLimits limits) {
        ClientTransport transport = open(api, limits, URI.create("http://127.0.0.1:0"));
        return new Running(transport, transport.start().getFirst());
    }

    /** Returns a client with its own connection. */
    public TransportClient client(InetSocketAddress address) {
        TransportClient client = clients.connect(address);
        open.add(client);
        return client;
    }

    @Override
    public void close() throws Exception {
        for (AutoCloseable closeable : open.reversed()) {
            closeable.close();
        }
        open.clear();
    }

    /**
     * A started transport.
     *
     * @param address where it listens
     */
    public record Running(ClientTransport transport, InetSocketAddress address) {}

    /** Treats a request's token as the user name. */
    static final class ByToken implements Authenticator {
        @Override
        public Optional<TlsMaterial> tls(Listener listener) {
            return Optional.empty();
        }

        @Override
        public Identity identify(Credentials credentials) {
            String token = credentials.token();
            return token == null ? Identity.anonymous() : new Identity(token, "token");
        }

        @Override
        public void close() {}
    }
}
