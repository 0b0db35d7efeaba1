package dev.quoin.testkit.consensus;

import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.testkit.host.Simulation;
import java.util.Map;

/**
 * The conformance kit for consensus engines in a multi-member cluster, with and without faults. The tests are in the
 * implemented interfaces, grouped by topic. The system properties {@code quoin.sim.seeds} and
 * {@code quoin.sim.first-seed} set the number of random fault runs and the first seed.
 */
public abstract class ClusterConformance
        implements ReplicationCases, LeadershipCases, CatchUpCases, ReconfigurationCases, RestoreCases {
    /** Constructor for subclasses. */
    protected ClusterConformance() {}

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

    /**
     * Returns the engine's configuration. The configuration must keep the retained log short: a member that has missed
     * 300 commands must need a snapshot to catch up.
     */
    protected abstract Map<String, String> config();

    @Override
    public final EngineUnderTest engine() {
        return new EngineUnderTest(provider(), config(), this::provider);
    }
}
