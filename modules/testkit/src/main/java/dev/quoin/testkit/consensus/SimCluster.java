package dev.quoin.testkit.consensus;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.api.consensus.Bootstrap;
import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.consensus.Priority;
import dev.quoin.testkit.host.Simulation;
import dev.quoin.testkit.sim.SimNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** A cluster of members 1 to n that use the same engine, simulated in one thread and in virtual time. */
public final class SimCluster {
    /** The timeout for waits, in virtual time. It is long enough for many elections. */
    public static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final byte[] NO_CONTEXT = new byte[0];

    private final Simulation simulation;
    private final SimNetwork network;
    private final ConsensusProvider provider;
    private final Map<String, String> config;
    private final Map<Long, SimMember> members = new TreeMap<>();

    /** Creates a cluster without starting its members. */
    public SimCluster(long seed, ConsensusProvider provider, Map<String, String> config, int size) {
        this(new Simulation(seed), provider, config, size);
    }

    /** Creates a cluster in an existing simulation, without starting its members. */
    public SimCluster(Simulation simulation, ConsensusProvider provider, Map<String, String> config, int size) {
        this.simulation = simulation;
        this.network = new SimNetwork(simulation);
        this.provider = provider;
        this.config = config;
        List<MemberChange> initial = LongStream.rangeClosed(1, size)
                .mapToObj(id -> new MemberChange(MemberChange.Kind.ADD_VOTER, id, ("member " + id).getBytes(UTF_8)))
                .toList();
        LongStream.rangeClosed(1, size).forEach(id -> add(id, new Bootstrap(initial)));
    }

    private SimMember add(long id, Bootstrap bootstrap) {
        SimMember member = new SimMember(id, simulation, network, provider, config, bootstrap);
        members.put(id, member);
        return member;
    }

    /** Creates a joining member without starting it. Its log is empty, and it receives all state from the leader. */
    public SimMember join(long id) {
        return add(id, new Bootstrap(List.of()));
    }

    /** Opens the cluster's engine with a custom context. */
    ConsensusNode open(ConsensusContext context) {
        return provider.open(provider.configSpec().read(config), context);
    }

    /** Returns the simulation, which provides time and randomness. */
    public Simulation simulation() {
        return simulation;
    }

    /** Returns the network that connects the members. */
    public SimNetwork network() {
        return network;
    }

    /** Returns all members, including stopped ones. */
    public List<SimMember> members() {
        return List.copyOf(members.values());
    }

    /** Returns the member with the given ID. */
    public SimMember member(long id) {
        SimMember member = members.get(id);
        if (member == null) {
            throw new IllegalArgumentException("no member " + id);
        }
        return member;
    }

    /** Starts all members that are not running. */
    public void startAll() {
        members().stream().filter(member -> !member.isRunning()).forEach(SimMember::start);
    }

    /** Waits until the highest term has exactly one leader, and that leader has applied its whole log. */
    public SimMember awaitLeader() {
        simulation.runUntil(
                "a leader", () -> leaders().size() == 1 && settled(leaders().getFirst()), PATIENCE);
        return leaders().getFirst();
    }

    /** Waits until all running members know the leader. */
    public void awaitKnownLeader() {
        long leader = awaitLeader().id();
        simulation.runUntil(
                "all members know the leader",
                () -> members().stream()
                        .filter(SimMember::isRunning)
                        .allMatch(member -> member.node().status().leaderId() == leader),
                PATIENCE);
    }

    private static boolean settled(SimMember leader) {
        var status = leader.node().status();
        return status.lastIndex() > 0 && status.appliedIndex() == status.lastIndex();
    }

    /** Returns the members that consider themselves leader in the highest term. */
    public List<SimMember> leaders() {
        long term = members().stream()
                .filter(SimMember::isRunning)
                .mapToLong(member -> member.node().status().term())
                .max()
                .orElse(0);
        return members().stream()
                .filter(SimMember::leads)
                .filter(member -> member.node().status().term() == term)
                .toList();
    }

    /** Proposes a command on a member, and returns a handle for its outcome. */
    public Proposal propose(SimMember member, String command) {
        return propose(member, command, Priority.NORMAL);
    }

    /** Proposes a command with the given priority on a member. */
    public Proposal propose(SimMember member, String command, Priority priority) {
        Proposal proposal = new Proposal(command);
        proposal.accepted =
                member.node().propose(command.getBytes(UTF_8), priority, reason -> proposal.dropped = reason.name());
        return proposal;
    }

    /** Proposes commands on a member, and waits until it has applied them. */
    public void proposeAndAwait(SimMember member, String... commands) {
        for (String command : commands) {
            propose(member, command);
        }
        simulation.runUntil(
                "applied " + commands[commands.length - 1],
                () -> List.of(commands).reversed().stream().allMatch(command -> hasApplied(member, command)),
                PATIENCE);
    }

    /**
     * Returns true if the member has recorded {@code index:command}. Copies nothing, because it runs after every step
     * of the simulation.
     */
    private static boolean hasApplied(SimMember member, String command) {
        for (String applied : member.machine().commands()) {
            if (applied.length() == applied.indexOf(':') + 1 + command.length() && applied.endsWith(command)) {
                return true;
            }
        }
        return false;
    }

    /** Waits until all running members have applied the same commands, up to the end of the longest log. */
    public void awaitAgreement() {
        simulation.runUntil("agreement", this::agree, PATIENCE);
    }

    private boolean agree() {
        List<SimMember> running =
                members().stream().filter(SimMember::isRunning).toList();
        long last = running.stream()
                .mapToLong(member -> member.node().status().lastIndex())
                .max()
                .orElse(0);
        return running.stream().allMatch(member -> member.node().status().appliedIndex() == last)
                && running.stream()
                                .map(member -> member.machine().commands())
                                .distinct()
                                .count()
                        <= 1;
    }

    /** Returns the commands that a member has applied, without their indexes. */
    public static List<String> commandsOf(SimMember member) {
        List<String> commands = new ArrayList<>();
        for (String command : member.machine().commands()) {
            commands.add(command.substring(command.indexOf(':') + 1));
        }
        return commands;
    }

    /** Returns a membership change with an empty context. */
    public static MemberChange change(MemberChange.Kind kind, long id) {
        return new MemberChange(kind, id, NO_CONTEXT);
    }

    /** The outcome of a proposal. */
    public static final class Proposal {
        private final String command;
        private boolean accepted;
        private String dropped = "";

        Proposal(String command) {
            this.command = command;
        }

        /** Returns the command that was proposed. */
        public String command() {
            return command;
        }

        /** Returns true if the engine accepted the command. */
        public boolean accepted() {
            return accepted;
        }

        /** Returns the reason why the proposal was dropped, or an empty string if it was not. */
        public String dropped() {
            return dropped;
        }
    }
}
