package dev.quoin.testkit.log;

import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.api.log.SharedLog;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.testkit.host.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * A shared log in virtual time, for the members of one simulated cluster. Requests and responses have latency.
 * Occasionally a response is lost, an append is stored late or in two parts, or the log is unreachable.
 */
public final class SimulatedLog {
    private final Simulation simulation;
    private final RandomGenerator random;
    private final Map<Long, MemoryLog> routes = new TreeMap<>();
    private final Map<Long, SimulatedClient> clients = new TreeMap<>();
    private final Map<Long, String> identities = new TreeMap<>();
    private final HeldAppends held = new HeldAppends();
    private final boolean apart;
    private final Outages outages;
    private List<Long> keepers = List.of();
    private MemoryLog log = new MemoryLog();

    private SimulatedLog(Simulation simulation, boolean apart, Duration outages) {
        this.simulation = simulation;
        this.apart = apart;
        this.random = simulation.random("shared log");
        this.outages = new Outages(simulation, random, outages.toNanos());
    }

    /**
     * Creates a log that is colocated with the initial members. A member can reach the log only while it can reach a
     * majority of the initial members. The log is therefore unavailable in the same situations as an engine's own
     * replicated log.
     */
    public static SimulatedLog besideMembers(Simulation simulation) {
        return new SimulatedLog(simulation, false, Duration.ZERO);
    }

    /**
     * Creates a log on separate machines. Occasionally one member or all members lose their connection to it.
     *
     * @param outages the period, from the start of the simulation, during which outages can occur
     */
    public static SimulatedLog apart(Simulation simulation, Duration outages) {
        return new SimulatedLog(simulation, true, outages);
    }

    /** Wraps an engine so that the members of this cluster use this log when they open the engine. */
    public ConsensusProvider under(ConsensusProvider engine) {
        return new EngineOnLog(engine, this);
    }

    /** Returns the underlying log, for inspection and fault injection. */
    public MemoryLog content() {
        return log;
    }

    /** Returns the log that a member reaches. */
    public MemoryLog content(long member) {
        return routes.getOrDefault(member, log);
    }

    /**
     * Moves all members to another log, such as an earlier {@linkplain MemoryLog#copy copy}. Their connections break.
     */
    public void failOver(MemoryLog next) {
        log = next;
        routes.clear();
        clients.values().forEach(client -> client.reconnect(next.client()));
    }

    /** Moves one member to another log until the next failover, as if the service had two primaries. */
    public void route(long member, MemoryLog other) {
        routes.put(member, other);
        SimulatedClient client = clients.get(member);
        if (client != null) {
            client.reconnect(other.client());
        }
    }

    /**
     * Configures a member's future processes with another log.
     *
     * @param identity the identity that the log reports. That of the initial log is empty
     */
    public void configure(long member, String identity, MemoryLog other) {
        identities.put(member, identity);
        routes.put(member, other);
    }

    /** Lets the next append that has a matching record time out, and keeps it in transit until {@link #release}. */
    public void hold(Predicate<byte[]> record) {
        held.holdNext(record);
    }

    /** Delivers the appends that are held. */
    public void release() {
        held.release();
    }

    /** Returns a member's client of the log. */
    public SharedLog client(ConsensusContext context) {
        if (keepers.isEmpty()) {
            keepers = context.bootstrap().initialMembers().stream()
                    .map(member -> member.memberId())
                    .toList();
        }
        long member = context.identity().memberId();
        PeerTransport peers = context.peers();
        LongPredicate reached = id -> id == member || peers.activeNanos(id) >= 0;
        SimulatedClient client = new SimulatedClient(
                simulation,
                random,
                content(member).client(),
                identities.getOrDefault(member, ""),
                held,
                context.host(),
                () -> apart ? !outages.isOut(member) : isMajority(reached));
        clients.put(member, client);
        return client;
    }

    private boolean isMajority(LongPredicate reached) {
        return keepers.stream().filter(reached::test).count() * 2 > keepers.size();
    }
}
