package dev.quoin.testkit.consensus;

import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.testkit.host.Simulation;
import java.util.Map;

/**
 * The conformance kit for consensus engines with a single member. Extend it, supply the provider, and run it with
 * JUnit. The interfaces group the tests by subject, and {@code docs/spi/consensus.md} states the rules.
 * {@link ClusterConformance} tests several members.
 */
public abstract class ConsensusConformance
        implements SingleMemberCases, LogCases, SealingCases, ChangeCases, RefusalCases, NodeCases {
    /** Constructor for subclasses. */
    protected ConsensusConformance() {}

    /** Returns the provider of the engine under test. */
    protected abstract ConsensusProvider provider();

    /**
     * Returns the provider for the members of one cluster. If the engine needs a service, such as an external log,
     * override this method to create it in the cluster's simulation, where all members share it.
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
