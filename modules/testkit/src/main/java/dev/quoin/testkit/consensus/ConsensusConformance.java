package dev.quoin.testkit.consensus;

import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.testkit.host.Simulation;
import java.util.Map;

/**
 * The conformance kit for consensus engines in a single-member cluster. Extend it, supply the provider, and run it with
 * JUnit. The tests are in the implemented interfaces, grouped by topic, and {@code docs/spi/consensus.md} states the
 * rules. {@link ClusterConformance} tests multi-member clusters.
 */
public abstract class ConsensusConformance
        implements SingleMemberCases, LogCases, SealingCases, ChangeCases, RefusalCases, NodeCases {
    /** Constructor for subclasses. */
    protected ConsensusConformance() {}

    /** Returns the provider of the engine under test. */
    protected abstract ConsensusProvider provider();

    /**
     * Returns the provider for the members of one cluster. If the engine needs a service, such as an external log,
     * override this method to create the service in the given simulation. All members of the cluster then share the
     * service.
     */
    protected ConsensusProvider provider(Simulation simulation) {
        return provider();
    }

    /** Returns the settings that override the engine's default configuration. */
    protected Map<String, String> config() {
        return Map.of();
    }

    @Override
    public final EngineUnderTest engine() {
        return new EngineUnderTest(provider(), config(), this::provider);
    }
}
