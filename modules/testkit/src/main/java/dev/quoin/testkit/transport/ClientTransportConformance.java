package dev.quoin.testkit.transport;

import dev.quoin.api.transport.ClientTransportProvider;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * The conformance kit for client transports. Extend it, and supply the provider and a client factory. The tests are in
 * the implemented interfaces, grouped by topic; {@code docs/spi/client-transport.md} specifies the rules.
 */
public abstract class ClientTransportConformance
        implements UnaryCases, StreamCases, FlowControlCases, EndingCases, LoadCases, LifecycleCases, TlsCallCases {
    private TransportHarness harness;
    private ListenerHarness listeners;

    /** Constructor for subclasses. */
    @SuppressWarnings("NullAway.Init") // JUnit calls open before each test
    protected ClientTransportConformance() {}

    /** Returns the provider under test. */
    protected abstract ClientTransportProvider provider();

    /** Returns a factory for clients of the transport's protocol. */
    protected abstract TransportClient.Factory clients();

    @Override
    public TransportHarness harness() {
        return harness;
    }

    @Override
    public ListenerHarness listenerHarness() {
        return listeners;
    }

    @Override
    public boolean attemptPut(InetSocketAddress address) throws InterruptedException {
        try {
            TransportClient.ClientCall call = Cases.ask(harness.client(address), KeyValueApi.PUT, new byte[0]);
            return call.read() != null && call.outcome().equals(OK);
        } catch (UncheckedIOException disconnected) {
            return false;
        }
    }

    @BeforeEach
    void open() {
        harness = new TransportHarness(provider(), clients());
        listeners = new ListenerHarness(provider(), Map.of());
    }

    @AfterEach
    void close() throws Exception {
        harness.close();
        listeners.close();
    }
}
