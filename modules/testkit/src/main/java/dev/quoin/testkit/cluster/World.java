package dev.quoin.testkit.cluster;

import com.google.protobuf.ByteString;
import dev.quoin.api.consensus.StateMachine;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.protocol.rpc.AlarmType;
import dev.quoin.testkit.host.Simulation;
import dev.quoin.testkit.sim.SimNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The state that clients and faults act on: one cluster, its network, virtual time, and the checks. */
final class World {
    final Scenario scenario;
    final Simulation simulation;
    final SimNetwork network;
    final Trace trace;
    final Checks checks;
    final MemberFactory factory;
    private final MemberFactory opener;
    final List<ClusterMember> members = new ArrayList<>();

    /** Clients begin no operation before this virtual time. */
    long clientsIdleUntil;

    /**
     * The member that a {@link QuietPeriod} holds back. Clients avoid it, so that it has no requests to catch up on.
     */
    @Nullable
    ClusterMember lagging;

    /** Distinguishes the clients of a recovered cluster from those of the original one. */
    final String suffix;

    final RootSession root;
    final ShownRevisions shown = new ShownRevisions(this);

    /** True after a disaster has ended this cluster. Its clients, operators and faults then do nothing. */
    boolean ended;

    /** The last snapshot file that an operator has saved; empty if there is none. */
    ByteString savedSnapshot = ByteString.EMPTY;

    /** The newest signed token of each user. Users keep these after a disaster, and the signing key stays too. */
    final Map<String, String> signedTokens = new HashMap<>();

    private long lastLeaseId = 1000;
    private int addedPeers;
    private long lastAddress;

    /** The members in the configuration of the founders. */
    List<KnownPeer> founders = List.of();

    World(long seed, MemberFactory factory, int traceLines) {
        this.scenario = Scenario.of(seed);
        this.simulation = new Simulation(seed);
        this.network = new SimNetwork(simulation);
        this.factory = factory;
        this.trace = new Trace(simulation, traceLines);
        this.suffix = "";
        this.checks = new Checks(simulation, trace, factory.replicatedTables(), has(Feature.QUOTAS));
        this.opener = factory.forCluster(checks);
        this.root = new RootSession(this);
        network.requireDialling();
        network.orderByDeparture();
    }

    /** Creates the cluster that replaces a lost one, on the same network. */
    World(World lost) {
        this.scenario = lost.scenario;
        this.simulation = lost.simulation;
        this.network = lost.network;
        this.factory = lost.factory;
        this.trace = lost.trace;
        this.suffix = "r";
        this.lastLeaseId = lost.lastLeaseId;
        this.signedTokens.putAll(lost.signedTokens);
        this.addedPeers = lost.addedPeers;
        this.lastAddress = lost.lastAddress;
        this.checks = new Checks(simulation, trace, factory.replicatedTables(), has(Feature.QUOTAS));
        this.opener = factory.forCluster(checks);
        this.root = new RootSession(this);
    }

    boolean has(Feature feature) {
        return feature.isOn(simulation.seed(), factory);
    }

    /** Creates the empty machines of a new cluster. */
    List<MemberSite> founders(int count) {
        founders = IntStream.rangeClosed(1, count)
                .mapToObj(i -> KnownPeer.named("m" + i))
                .toList();
        List<MemberSite> sites = new ArrayList<>();
        for (KnownPeer founder : founders) {
            MemberIdentity identity = factory.founder(founders, founder.name());
            network.locate(founder.url(), identity.memberId());
            sites.add(new MemberSite(founder.name(), identity, founders, List.of(), simulation, network));
        }
        return sites;
    }

    /** Returns a network address for a process that has no member ID. */
    long newAddress() {
        return --lastAddress;
    }

    /** Returns the founders that are ready from the start. The {@link Roster} starts a remaining one later, empty. */
    List<MemberSite> punctual(List<MemberSite> sites, RandomGenerator random) {
        boolean oneIsLate =
                has(Feature.ADMISSION) && !scenario.hasFixedMembers() && sites.size() >= 3 && random.nextInt(3) == 0;
        return sites.subList(0, sites.size() - (oneIsLate ? 1 : 0));
    }

    long newLeaseId() {
        return ++lastLeaseId;
    }

    KnownPeer newPeer() {
        return KnownPeer.named("n" + ++addedPeers);
    }

    ClusterMember add(MemberSite site) {
        // A write window of a few bytes admits one entry per round trip, which cannot serve the clients on slow links.
        if (scenario != Scenario.SLOW_LINKS) {
            site.host().drawKnobs();
        }
        ClusterMember[] self = new ClusterMember[1];
        ClusterMember member =
                new ClusterMember(site, root, here -> opener.open(here, machine -> observe(self[0], machine)));
        self[0] = member;
        site.medium().betweenSteps(new InterleavedReader(this, member));
        members.add(member);
        return member;
    }

    /** Creates a member on a copy of a disk. Clients and faults ignore it, and its promises do not count. */
    ClusterMember addCopy(MemberSite site) {
        ClusterMember[] self = new ClusterMember[1];
        self[0] = new ClusterMember(site, root, here -> factory.open(here, machine -> observe(self[0], machine)));
        return self[0];
    }

    private StateMachine observe(ClusterMember member, StateMachine machine) {
        member.setMachine(machine);
        trace.add(member.name(), () -> member.spoolsSnapshots() ? "spools snapshots to files" : "stages snapshots");
        return new ObservedMachine(machine, checks.new Member(member), member.spoolsSnapshots());
    }

    /** Returns a random member that is ready to serve, or null if there is none. */
    @Nullable
    ClusterMember anyReady(RandomGenerator random) {
        List<ClusterMember> ready =
                members.stream().filter(ClusterMember::isReady).toList();
        return any(
                ready.size() == 1
                        ? ready
                        : ready.stream().filter(member -> member != lagging).toList(),
                random);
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
        simulation.after(Duration.ofNanos(random.nextLong(1_000_000, 1_000_000L * maxMillis + 1_000_001)), () -> {
            if (!ended) {
                action.run();
            }
        });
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

    /** Makes a member's volume report no free space for a while, and returns the virtual time at which that ends. */
    long fillVolume(ClusterMember member, Duration time) {
        fault("fills the volume of " + member.name() + " for " + time.toMillis() + " ms");
        long end = simulation.now() + time.toNanos();
        checks.allowAlarm(AlarmType.NOSPACE, member.id());
        member.site().host().disk().reportFullUntil(end);
        return end;
    }

    /** Adds the injection or removal of a fault to the trace. */
    void fault(String what) {
        trace.add("fault", () -> what);
    }

    @Nullable
    ClusterMember byId(long id) {
        return members.stream().filter(member -> member.id() == id).findFirst().orElse(null);
    }

    /** Outlasts the timeout of a request, and the delay of an append that was sent just before that timeout. */
    void awaitDelayedRequests() {
        if (factory.delaysRequests()) {
            simulation.runFor(Duration.ofSeconds(12L * scenario.timeoutFactor()));
        }
    }
}
