package dev.quoin.testkit.consensus;

import dev.quoin.api.consensus.ConsensusCapability;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.testkit.host.Simulation;
import java.util.Map;
import java.util.function.Function;

/**
 * The consensus engine that a conformance class tests.
 *
 * @param provider the engine's provider
 * @param config the settings that override the engine's default configuration
 * @param within returns the provider for the members of one simulated cluster
 */
public record EngineUnderTest(
        ConsensusProvider provider, Map<String, String> config, Function<Simulation, ConsensusProvider> within) {
    /** Describes an engine that needs no external service. */
    public EngineUnderTest(ConsensusProvider provider, Map<String, String> config) {
        this(provider, config, simulation -> provider);
    }

    SimCluster cluster(long seed, int size) {
        Simulation simulation = new Simulation(seed);
        return new SimCluster(simulation, within.apply(simulation), config, size);
    }

    boolean offers(ConsensusCapability capability) {
        return provider.capabilities().contains(capability);
    }
}
