package dev.quoin.testkit.consensus;

import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.testkit.host.Simulation;
import java.util.Map;

/**
 * The conformance kit for consensus engines with several members, with and without faults. The interfaces group the
 * tests by subject. The system properties {@code quoin.sim.seeds} and {@code quoin.sim.first-seed} set the number of
 * random fault runs and the first seed.
 */
public abstract class ClusterConformance
        implements ReplicationCases, LeadershipCases, CatchUpCases, ReconfigurationCases {
    /** Constructor for subclasses. */
    protected ClusterConformance() {}

    /** Returns the provider of the engine under test. */
    protected abstract ConsensusProvider provider();

    /**
     * Returns the provider for the members of one cluster. If the engine needs a service, such as an external log,
     * override this method to create it in the cluster's simulation, where all members share it.
     */
    protected ConsensusProvider provider(Simulation simulation) {
        return provider();
    }

    /**
     * Returns the engine's configuration. It must retain so few log entries that a member that misses 300 commands
     * needs a snapshot.
     */
    protected abstract Map<String, String> config();

    @Override
    public final EngineUnderTest engine() {
        return new EngineUnderTest(provider(), config(), this::provider);
    }
}
