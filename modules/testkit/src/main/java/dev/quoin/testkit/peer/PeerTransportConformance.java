package dev.quoin.testkit.peer;

import dev.quoin.api.peer.PeerTransportProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * The conformance kit for peer transports. Extend it and supply the provider under test. The tests are in the
 * implemented interfaces, grouped by topic; {@code docs/spi/peer-transport.md} specifies the rules.
 */
public abstract class PeerTransportConformance
        implements PeerMessageCases, PeerSnapshotCases, PeerQuestionCases, PeerAgentCases, PeerGreetingCases {
    private PeerHarness harness;

    /** Constructor for subclasses. */
    @SuppressWarnings("NullAway.Init") // JUnit calls open before each test
    protected PeerTransportConformance() {}

    /** Returns the provider under test. */
    protected abstract PeerTransportProvider provider();

    @Override
    public PeerHarness harness() {
        return harness;
    }

    @BeforeEach
    void open() {
        harness = new PeerHarness(provider());
    }

    @AfterEach
    void close() {
        harness.close();
    }
}
