package dev.quoin.testkit.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.HashKVRequest;
import dev.quoin.protocol.rpc.HashKVResponse;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A simulation of one seed, in one thread and in virtual time. The run bootstraps a cluster and lets clients use it
 * while it injects the faults of its {@link Scenario}. It then removes all faults, and waits until all members agree,
 * all watches are complete and all leases have ended. The same seed produces the same run.
 */
public final class ClusterRun {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int KEY_CLIENTS = 5;
    private static final int LEASE_CLIENTS = 2;
    private static final int LONG_LEASE_CLIENTS = 12;
    private static final int WATCH_CLIENTS = 4;
    private static final Duration CONFIGURATION_CHECK_INTERVAL = Duration.ofMillis(50);

    private final long seed;
    private final World world;
    private final RandomGenerator random;
    private final Roster roster;
    private final Nemesis nemesis;
    private @Nullable LostDisks lostDisks;
    private int founders;
    private final List<WatchClient> watchers = new ArrayList<>();
    private final List<Client> users = new ArrayList<>();
    private final List<LongLeaseClient> longLeases = new ArrayList<>();

    private ClusterRun(long seed, MemberFactory factory, int traceLines) {
        this.seed = seed;
        this.world = new World(seed, factory, traceLines);
        this.random = world.simulation.random("run");
        this.roster = bootstrap();
        this.nemesis = new Nemesis(world, roster);
    }

    /**
     * Runs a seed.
     *
     * @param traceLines the number of trace lines to keep, or 0 for none
     */
    public static SeedResult run(long seed, MemberFactory factory, int traceLines) {
        ClusterRun run = new ClusterRun(seed, factory, traceLines);
        @Nullable String violation = null;
        try {
            run.runAllPhases();
        } catch (AssertionError | RuntimeException e) {
            violation = describe(e);
        }
        return run.result(violation);
    }

    private static String describe(Throwable failure) {
        StringWriter text = new StringWriter();
        failure.printStackTrace(new PrintWriter(text));
        return text.toString().strip();
    }

    private SeedResult result(@Nullable String violation) {
        Checks checks = world.checks;
        SeedResult.Figures stats = new SeedResult.Figures(
                checks.ledger.lastIndex(),
                checks.operations.answered(),
                watchers.stream()
                        .mapToLong(watcher -> watcher.history().events())
                        .sum(),
                watchers.stream()
                        .mapToLong(watcher -> watcher.history().cancelled())
                        .sum(),
                checks.ledger.terms(),
                checks.snapshots(),
                checks.changes() - founders,
                checks.leases.expired(),
                nemesis.count(),
                world.simulation.now() / 1_000_000);
        return new SeedResult(seed, violation, world.simulation.fingerprint(), world.trace.lines(), stats);
    }

    private Roster bootstrap() {
        int size = switch (world.scenario) {
            case SOLE_VOTER -> 1;
            case SLOW_LINKS -> random.nextBoolean() ? 5 : 3;
            case MIXED, LARGE_REQUESTS -> random.nextInt(8) == 0 ? 1 : random.nextInt(4) == 0 ? 5 : 3;
            default -> random.nextInt(4) == 0 ? 5 : 3;
        };
        List<KnownPeer> founders = new ArrayList<>();
        for (int i = 1; i <= size; i++) {
            founders.add(KnownPeer.named("m" + i));
        }
        this.founders = size;
        long clusterId = 0;
        for (KnownPeer founder : founders) {
            MemberIdentity identity = world.factory.founder(founders, founder.name());
            clusterId = identity.clusterId();
            world.network.locate(founder.url(), identity.memberId());
            world.add(new MemberSite(founder.name(), identity, founders, List.of(), world.simulation, world.network));
        }
        return new Roster(world, clusterId);
    }

    private void runAllPhases() {
        world.members.forEach(roster::start);
        if (world.scenario == Scenario.SLOW_LINKS) {
            world.simulation.runUntil("all members are ready", this::isServing, TIMEOUT);
            // Choose the latency so that a follower's read takes about a second. The read needs two round trips with
            // five members, and one with three.
            world.network.setLatency(Duration.ofMillis(random.nextInt(200, 300) * (founders == 5 ? 1L : 2L)));
        }
        startClients();
        if (world.scenario == Scenario.LONG_LEASES) {
            skipToCheckpoint();
        }
        checkConfigurations();
        nemesis.start();
        if (world.factory.repairs() && world.scenario.losesDisks()) {
            lostDisks = new LostDisks(world, roster, users.stream().anyMatch(MembershipClient.class::isInstance));
            lostDisks.start();
        }
        world.simulation.runFor(Duration.ofMillis(faultMillis()));
        nemesis.stop();
        if (lostDisks != null) {
            lostDisks.stop();
        }
        world.simulation.runFor(Duration.ofMillis(random.nextInt(1500)));
        if (world.scenario == Scenario.FAULTY_MEMBER) {
            serveWithFaultyMember();
        } else if (world.scenario == Scenario.SLOW_LINKS) {
            new Liveness(world, "the links are slow").check(roster.members());
        }
        settle();
    }

    private int faultMillis() {
        return switch (world.scenario) {
            case FAULTY_MEMBER -> random.nextInt(1000, 4000);
            case LONG_LEASES, INSTALLING_LEADER, LARGE_REQUESTS -> random.nextInt(4000, 7000);
            default -> random.nextInt(5000, 12_000);
        };
    }

    /**
     * Pauses all members and clients for the lease checkpoint interval. Paused members send no heartbeats, so the
     * interval takes almost no real time to simulate.
     */
    private void skipToCheckpoint() {
        world.simulation.runUntil("all members are ready", this::isServing, TIMEOUT);
        world.simulation.runFor(Duration.ofSeconds(1));
        world.fault("pauses all members until leases are checkpointed");
        world.clientsIdleUntil = world.simulation.now() + LongLeaseClient.CHECKPOINT_INTERVAL.toNanos();
        world.members.forEach(ClusterMember::pause);
        world.simulation.runFor(LongLeaseClient.CHECKPOINT_INTERVAL);
        world.members.forEach(ClusterMember::resume);
    }

    private void checkConfigurations() {
        for (ClusterMember member : world.members) {
            if (member.isReady()) {
                world.checks.configuration(member);
            }
        }
        world.simulation.after(CONFIGURATION_CHECK_INTERVAL, this::checkConfigurations);
    }

    private boolean isServing() {
        return world.leader() != null && world.members.stream().allMatch(ClusterMember::isReady);
    }

    private void serveWithFaultyMember() {
        world.simulation.runUntil("all members are ready", this::isServing, TIMEOUT);
        ClusterMember any = world.members.get(random.nextInt(founders));
        ClusterMember faulty = random.nextInt(4) == 0 ? any : world.leaderOr(any);
        List<PermanentFault> faults = List.of(PermanentFault.values());
        PermanentFault fault = faults.get(random.nextInt(faults.size()));
        fault.inflict(world, faulty);
        new Liveness(world, faulty.name() + " is faulty (" + fault + ")")
                .check(world.members.stream().filter(member -> member != faulty).toList());
        PermanentFault.reset(world, faulty);
        roster.start(faulty);
    }

    private void settle() {
        users.forEach(Client::stop);
        longLeases.forEach(LongLeaseClient::release);
        watchers.forEach(WatchClient::settle);
        world.simulation.runUntil("all members agree", this::agree, TIMEOUT);
        world.simulation.runUntil(
                "all leases have ended",
                () -> world.checks.ledger.store().leases().isEmpty(),
                TIMEOUT);
        world.simulation.runUntil("all members agree", this::agree, TIMEOUT);
        world.simulation.runUntil(
                "all watches are complete",
                () -> watchers.stream().allMatch(watcher -> watcher.history().isComplete()),
                TIMEOUT);
        compare();
    }

    private void startClients() {
        for (int i = 0; i < KEY_CLIENTS; i++) {
            users.add(new KeyClient(world, i));
        }
        for (int i = 0; i < LEASE_CLIENTS; i++) {
            users.add(new LeaseClient(world, i));
        }
        boolean changesMembers = switch (world.scenario) {
            case MIXED -> random.nextBoolean();
            case OVERTAKING_SNAPSHOTS, SOLE_VOTER -> true;
            default -> false;
        };
        if (changesMembers) {
            users.add(new MembershipClient(world, roster));
        }
        for (int i = 0; world.scenario == Scenario.LONG_LEASES && i < LONG_LEASE_CLIENTS; i++) {
            longLeases.add(new LongLeaseClient(world, LEASE_CLIENTS + i));
        }
        for (int i = 0; i < WATCH_CLIENTS; i++) {
            watchers.add(new WatchClient(world, i));
        }
        users.forEach(Client::start);
        longLeases.forEach(Client::start);
        watchers.forEach(Client::start);
    }

    private boolean agree() {
        List<ClusterMember> members = roster.members();
        if (members.size() < roster.voters().size() + roster.learners().size() || world.leader() == null) {
            return false;
        }
        if (!members.stream().allMatch(ClusterMember::isReady) || lostDisks != null && !lostDisks.areRepaired()) {
            return false;
        }
        // An engine may skip indexes, so the log's last index may be higher than that of the last entry in the ledger.
        long last = members.getFirst().running().status().lastIndex();
        return last >= world.checks.ledger.lastIndex()
                && members.stream()
                        .map(member -> member.running().status())
                        .allMatch(status -> status.appliedIndex() == last && status.lastIndex() == last);
    }

    /** Checks that every member serves the state that results from the log. */
    private void compare() {
        RangeRequest everything = RangeRequest.newBuilder()
                .setKey(ByteString.copyFrom(new byte[1]))
                .setRangeEnd(ByteString.copyFrom(new byte[1]))
                .build();
        for (ClusterMember member : roster.members()) {
            long began = world.checks.operations.begin();
            RangeResponse here = callAndAwait(
                            member,
                            EtcdMethods.KV_RANGE,
                            everything.toBuilder().setSerializable(true).build())
                    .as(RangeResponse.parser());
            world.checks.operations.range(began, everything, here);
            if (!roster.learners().contains(member.id())) {
                compareAsVoter(member, began, everything);
            }
            try (var state = member.running().openState()) {
                long digest = StateDigest.of(state, world.factory.replicatedTables());
                world.checks.states.state(member.name(), world.checks.ledger.lastIndex(), digest);
            }
        }
        // A recorded violation is thrown only at the next step of the simulation.
        world.simulation.runFor(Duration.ofMillis(1));
    }

    /** Runs the checks that apply only to voters. As in etcd, a learner serves only serializable reads. */
    private void compareAsVoter(ClusterMember member, long began, RangeRequest everything) {
        RangeResponse response =
                callAndAwait(member, EtcdMethods.KV_RANGE, everything).as(RangeResponse.parser());
        world.checks.operations.range(began, everything, response);
        Reply hash = callAndAwait(member, EtcdMethods.MAINTENANCE_HASH_KV, HashKVRequest.getDefaultInstance());
        world.checks.states.hash(member.name(), hash.as(HashKVResponse.parser()));
    }

    private Reply callAndAwait(ClusterMember member, EtcdMethods method, Message request) {
        Reply[] replies = new Reply[1];
        member.call(method, request, reply -> replies[0] = reply);
        world.simulation.runUntil(method + " on " + member.name() + " is answered", () -> replies[0] != null, TIMEOUT);
        if (!replies[0].isOk()) {
            throw new AssertionError(method + " on " + member.name() + ": " + replies[0].text());
        }
        return replies[0];
    }
}
