package dev.quoin.testkit.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.transport.ClientTransport;
import dev.quoin.api.transport.ClientTransportProvider;
import dev.quoin.api.transport.TransportException;
import dev.quoin.testkit.rule.Rule;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The part of the transport kit that needs no client: binding, closing and TLS handshakes. To test requests too, extend
 * {@link TranslatingTransportConformance} or {@link ClientTransportConformance}.
 */
public abstract class ListenerConformance implements HandshakeCases {
    static final String ANY_PORT = "http://127.0.0.1:0";

    private ListenerHarness harness;

    /** Constructor for subclasses. */
    @SuppressWarnings("NullAway.Init") // JUnit calls openHarness before each test
    protected ListenerConformance() {}

    /** Returns the provider under test. */
    protected abstract ClientTransportProvider provider();

    /** Returns the provider's settings, by key name without the provider's prefix. */
    protected Map<String, String> settings() {
        return Map.of();
    }

    @Override
    public final ListenerHarness listenerHarness() {
        return harness;
    }

    @BeforeEach
    void openHarness() {
        harness = new ListenerHarness(provider(), settings());
    }

    @AfterEach
    void closeHarness() throws Exception {
        harness.close();
    }

    @Test
    @Rule("start binds the context's URLs and returns their addresses in order, and close releases them.")
    void bindsAndReleasesItsUrls() throws Exception {
        ClientTransport first = harness.open(new TestApi(), ANY_PORT, ANY_PORT);
        List<InetSocketAddress> bound = first.start();
        assertThat(bound).hasSize(2).doesNotHaveDuplicates();
        for (InetSocketAddress address : bound) {
            harness.connect(address);
        }
        first.close();
        assertThat(harness.open(new TestApi(), url(bound.get(1)), url(bound.get(0)))
                        .start())
                .isEqualTo(bound.reversed());
    }

    @Test
    @Rule("start binds all URLs or none, and its error names the URL and the reason.")
    void addressInUseIsReported() {
        String taken = url(harness.open(new TestApi(), ANY_PORT).start().getFirst());
        String free;
        try (ClientTransport probe = harness.open(new TestApi(), ANY_PORT)) {
            free = url(probe.start().getFirst());
        }
        assertThatThrownBy(harness.open(new TestApi(), free, taken)::start)
                .isInstanceOf(TransportException.class)
                .hasMessageContainingAll(taken, "address already in use");
        assertThat(harness.open(new TestApi(), free).start()).hasSize(1);
    }

    @Test
    @Rule("A stopped transport refuses new connections.")
    void stopRefusesConnections() throws Exception {
        ClientTransport transport = harness.open(new TestApi(), ANY_PORT);
        InetSocketAddress address = transport.start().getFirst();
        harness.connect(address);
        transport.stop(Duration.ofMillis(100));
        assertThatThrownBy(() -> harness.connect(address)).isInstanceOf(IOException.class);
    }

    private static String url(InetSocketAddress address) {
        return "http://127.0.0.1:" + address.getPort();
    }
}
