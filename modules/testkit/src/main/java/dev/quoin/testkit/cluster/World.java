package dev.quoin.testkit.cluster;

import dev.quoin.api.consensus.StateMachine;
import dev.quoin.testkit.host.Simulation;
import dev.quoin.testkit.sim.SimNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The state that clients and faults act on: one cluster, its network, virtual time, and the checks. */
final class World {
    final Scenario scenario;
    final Simulation simulation;
    final SimNetwork network;
    final Trace trace;
    final Checks checks;
    final MemberFactory factory;
    final List<ClusterMember> members = new ArrayList<>();

    /** Clients begin no operation before this virtual time. */
    long clientsIdleUntil;

    World(long seed, MemberFactory factory, int traceLines) {
        this.scenario = Scenario.of(seed);
        this.simulation = new Simulation(seed);
        this.network = new SimNetwork(simulation);
        this.factory = factory;
        this.trace = new Trace(simulation, traceLines);
        this.checks = new Checks(simulation, trace, factory.replicatedTables());
        network.requireDialling();
        network.orderByDeparture();
    }

    ClusterMember add(MemberSite site) {
        ClusterMember[] self = new ClusterMember[1];
        ClusterMember member =
                new ClusterMember(site, here -> factory.open(here, machine -> observe(self[0], machine)));
        self[0] = member;
        site.medium().betweenSteps(new InterleavedReader(this, member));
        members.add(member);
        return member;
    }

    private StateMachine observe(ClusterMember member, StateMachine machine) {
        member.setMachine(machine);
        trace.add(member.name(), () -> member.spoolsSnapshots() ? "spools snapshots to files" : "stages snapshots");
        return new ObservedMachine(machine, checks.new Member(member), member.spoolsSnapshots());
    }

    /** Returns a random member that is ready to serve, or null if there is none. */
    @Nullable
    ClusterMember anyReady(RandomGenerator random) {
        return any(members.stream().filter(ClusterMember::isReady).toList(), random);
    }

    static @Nullable ClusterMember any(List<ClusterMember> members, RandomGenerator random) {
        return members.isEmpty() ? null : members.get(random.nextInt(members.size()));
    }

    /** Returns the member that considers itself leader in the highest term, or null if there is none. */
    @Nullable
    ClusterMember leader() {
        ClusterMember best = null;
        long term = 0;
        for (ClusterMember member : members) {
            if (member.isRunning()) {
                var status = member.running().status();
                if (status.leader() && status.term() > term) {
                    best = member;
                    term = status.term();
                }
            }
        }
        return best;
    }

    ClusterMember leaderOr(ClusterMember otherwise) {
        ClusterMember leader = leader();
        return leader == null ? otherwise : leader;
    }

    /** Runs an action after a random delay of up to about the given number of milliseconds. */
    void later(RandomGenerator random, int maxMillis, Runnable action) {
        simulation.after(Duration.ofNanos(random.nextLong(1_000_000, 1_000_000L * maxMillis + 1_000_001)), action);
    }

    /** Cuts all links of a member. */
    void isolate(ClusterMember member) {
        fault("isolates " + member.name());
        List<Long> others = members.stream()
                .map(ClusterMember::id)
                .filter(id -> id != member.id())
                .toList();
        network.isolate(member.id(), others);
    }

    /** Adds the injection or removal of a fault to the trace. */
    void fault(String what) {
        trace.add("fault", () -> what);
    }

    @Nullable
    ClusterMember byId(long id) {
        return members.stream().filter(member -> member.id() == id).findFirst().orElse(null);
    }
}
