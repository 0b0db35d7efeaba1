package dev.quoin.tests.metamorphic;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.api.consensus.Bootstrap;
import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.host.Host;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.consensus.raft.runtime.RaftProvider;
import dev.quoin.control.admission.Applicant;
import dev.quoin.control.admission.Applicant.State;
import dev.quoin.control.admission.Verdict;
import dev.quoin.control.corruption.CorruptionOptions;
import dev.quoin.control.repair.Enrollment;
import dev.quoin.core.cluster.InitialMembers;
import dev.quoin.core.cluster.KnownMember;
import dev.quoin.core.cluster.MemberInfo;
import dev.quoin.core.fixture.CountedReads;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.fixture.TunedHost;
import dev.quoin.core.maintenance.StoreOptions;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.snapshot.BackendHome;
import dev.quoin.core.store.HistoryKey;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.KvRecord;
import dev.quoin.core.store.Tables;
import dev.quoin.node.FeatureOptions;
import dev.quoin.node.Node;
import dev.quoin.node.NodeConfig;
import dev.quoin.node.NodeEnvironment;
import dev.quoin.node.fixture.SimulatedNode;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.host.Simulation;
import dev.quoin.testkit.sim.SimNetwork;
import dev.quoin.testkit.storage.memory.MemoryBackendProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Complete members in virtual time, which obtain their IDs and react to a wrong hash or a removal as the launcher does
 * with {@code --auto-repair}.
 */
final class RepairingCluster {
    private static final Path LOG = Path.of("/member/wal");

    final Simulation simulation = new Simulation(1);
    final SimNetwork network = new SimNetwork(simulation);
    final List<Machine> machines = new ArrayList<>();
    private final InitialMembers founders;
    private final Map<String, List<String>> urls = new TreeMap<>();
    private int hosts;

    /** The settings of members that start from now on. */
    String knobs = "";

    Map<String, String> raftFlags = Map.of();

    CorruptionOptions checks = new CorruptionOptions(Duration.ofMinutes(1), Duration.ofSeconds(5));

    /** The time by which each hash or scan advances the clock of the member's core. */
    Duration scanTime = Duration.ZERO;

    /** Creates the machines of the initial members without starting them. */
    RepairingCluster(int size, ClusterOptions options) {
        for (int i = 0; i < size; i++) {
            machines.add(new Machine("m" + i, options));
        }
        founders = new InitialMembers(urls, "repair");
    }

    RepairingCluster start() {
        machines.forEach(Machine::startEmpty);
        awaitVoters(machines.size());
        return this;
    }

    void run(Duration time) {
        simulation.runFor(time);
    }

    void runUntil(String what, BooleanSupplier condition) {
        simulation.runUntil(what, condition, Duration.ofMinutes(2));
    }

    /** Waits until this many machines serve clients, and are the only voters. */
    void awaitVoters(int count) {
        runUntil(
                count + " healthy voters",
                () -> machines.stream()
                                .filter(machine -> machine.ready
                                        && !machine.status().learner()
                                        && machine.status().leaderId() != 0
                                        && machine.status()
                                                        .membership()
                                                        .voters()
                                                        .size()
                                                == count)
                                .count()
                        == count);
    }

    Machine leader() {
        runUntil("a leader", () -> machines.stream().anyMatch(Machine::leads));
        return machines.stream().filter(Machine::leads).findFirst().orElseThrow();
    }

    /** Returns the running machines that do not lead. */
    List<Machine> followers() {
        Machine leader = leader();
        return machines.stream()
                .filter(machine -> machine != leader && machine.ready)
                .toList();
    }

    /** A member's data directory. */
    final class Data implements BackendHome {
        final MemberIdentity identity;
        final SimHost host = new SimHost(simulation, "host" + hosts++);
        private MemoryBackendProvider backends = new MemoryBackendProvider();
        final CountedReads reads = new CountedReads();
        private StorageBackend backend;
        int snapshots;
        boolean receivedFiles;
        private boolean isDiverged;

        Data(MemberIdentity identity) {
            this.identity = identity;
            try {
                host.disk().createDirectories(LOG);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            host.disk().settle();
        }

        @Override
        public StorageBackend open() {
            backend = open(backends);
            return reads.of(backend);
        }

        @Override
        public boolean isDiverged() {
            return isDiverged;
        }

        @Override
        public void setDiverged(boolean isDiverged) {
            this.isDiverged = isDiverged;
        }

        private static StorageBackend open(MemoryBackendProvider provider) {
            return provider.open(
                    provider.configSpec().read(Map.of()), new StorageBackendContext(Path.of("store"), Tables.ALL));
        }

        @Override
        public Staged stage() {
            MemoryBackendProvider provider = new MemoryBackendProvider();
            return new Staged() {
                private StorageBackend staged = open(provider);

                @Override
                public void reopen() {
                    staged = open(provider);
                    receivedFiles = true;
                }

                @Override
                public StorageBackend backend() {
                    return staged;
                }

                @Override
                public void promote() {
                    backends = provider;
                    backend = staged;
                    snapshots++;
                }

                @Override
                public void discard() {
                    staged.close();
                }
            };
        }
    }

    /** A machine, which keeps its peer URL when its member is replaced. */
    final class Machine {
        final String name;
        final URI url;
        ClusterOptions options;
        StoreOptions store = FeatureOptions.DEFAULT.store();
        /** The data directory, or null if it is empty. */
        Data data;
        /** The result of the last request for an ID, or null while the machine waits. */
        Verdict admission;

        /** The result of the checks before the last start, if the initial corruption check is on. */
        Verdict initialVerdict;

        boolean ready;
        private SimHost process;
        private long address;
        private Node node;
        private SimulatedNode running;

        Machine(String name, ClusterOptions options) {
            this.name = name;
            this.url = URI.create("http://" + name + ":2380");
            this.options = options;
            urls.put(name, List.of(url.toString()));
        }

        /** Restarts with an empty data directory, configured to found a cluster if it is an initial member. */
        void startEmpty() {
            data = null;
            boolean initial = founders.members().stream()
                    .anyMatch(member -> member.getName().equals(name));
            rejoin(initial ? State.NEW : State.EXISTING);
        }

        void rejoin(State state) {
            kill();
            admission = null;
            SimHost host = new SimHost(simulation, "host" + hosts++);
            connect(host, -hosts);
            MemberIdentity former = data == null ? null : data.identity;
            InitialMembers initial = state == State.NEW ? founders : new InitialMembers(urls, "repair");
            // A one-member cluster must be founded without automatic repair.
            boolean repairs = options.repairs() && urls.size() > 1;
            Applicant applicant =
                    new Applicant(name, List.of(url.toString()), initial, "3.7.1", repairs, state, former, "test");
            new Enrollment(host, network.connect(address), applicant, () -> null)
                    .result()
                    .thenAccept(result -> later(host, () -> admitted(result)));
        }

        private void admitted(Verdict result) {
            kill();
            admission = result;
            if (result instanceof Verdict.Join join) {
                data = new Data(join.identity());
                start(join.others());
            } else if (result instanceof Verdict.Found found) {
                data = new Data(found.identity());
                start(List.of());
            }
        }

        void restart() {
            kill();
            start(List.of());
        }

        private void start(List<KnownMember> known) {
            SimHost host = data.host;
            MemberIdentity identity = data.identity;
            connect(host, identity.memberId());
            RaftProvider raft = new RaftProvider();
            PeerHub peers = new PeerHub(network.connect(address));
            Bootstrap bootstrap = new Bootstrap(admission instanceof Verdict.Found ? founders.changes() : List.of());
            CountedReads reads = data.reads;
            Host tuned = TunedHost.of(host, knobs, () -> reads.sweeps * scanTime.toNanos());
            node = new Node(
                    config(),
                    new NodeEnvironment(tuned, data, peers, known),
                    machine -> raft.open(
                            raft.configSpec().read(raftFlags),
                            new ConsensusContext(host, LOG, identity, bootstrap, machine, peers)));
            node.whenReady(() -> ready = true);
            node.whenDiverged(reason -> later(host, options.repairs() ? () -> rejoin(State.EXISTING) : this::kill));
            node.whenRemoved(() -> later(host, () -> rejoin(State.REMOVED)));
            if (checks.initial()) {
                node.check(verdict -> initialVerdict = verdict);
            }
            running = new SimulatedNode(host, node);
        }

        private NodeConfig config() {
            FeatureOptions usual = FeatureOptions.DEFAULT;
            return new NodeConfig(
                    new MemberInfo(data.identity, name, List.of("http://" + name + ":2379"), "3.7.1", id()),
                    new FeatureOptions(
                            usual.requests(),
                            usual.leases(),
                            usual.watch(),
                            store,
                            options,
                            checks,
                            usual.compaction()));
        }

        private void connect(SimHost host, long id) {
            process = host;
            address = id;
            network.locate(url, id);
        }

        /** Runs a task outside the process's agents, unless the process ends first. */
        private void later(SimHost of, Runnable task) {
            simulation.after(Duration.ZERO, () -> {
                if (process == of) {
                    task.run();
                }
            });
        }

        void kill() {
            if (process != null) {
                process.kill();
                network.disconnect(address);
            }
            if (data != null) {
                data.backends.medium().crash();
            }
            process = null;
            ready = false;
        }

        /** Stores a version that no revision refers to. It changes the scan checksum, but not etcd's hash. */
        void addStrayVersion() {
            byte[] key = {'x'};
            try (WriteTxn txn = data.backend.begin()) {
                txn.put(Tables.HISTORY, HistoryKey.of(key, 1), KvRecord.encode(key, 1, 1, 1, key, 0, 1, 0));
                txn.commit(data.backend.appliedIndex());
            }
        }

        /** Makes the store durable, so that a restart keeps any damage. */
        void syncStore() {
            data.backend.sync();
        }

        long id() {
            return data.identity.memberId();
        }

        boolean leads() {
            return ready && status().leader();
        }

        ConsensusStatus status() {
            return node.consensus();
        }

        double metric(String figure) {
            return data.host.meters().value(figure);
        }

        RecordedCall call(EtcdMethods method, Message request) {
            return running.call(method, request, Map.of());
        }

        RecordedCall begin(EtcdMethods method, Message request, Map<String, String> headers) {
            return running.begin(method, request, headers);
        }

        RecordedCall streamRequiringLeader(EtcdMethods method, Message request) {
            return running.begin(method, request, Map.of("hasleader", "true"));
        }

        RecordedCall put(String key, String value) {
            return call(
                    EtcdMethods.KV_PUT,
                    PutRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8(key))
                            .setValue(ByteString.copyFromUtf8(value))
                            .build());
        }

        /** Changes the first letter of a key's stored value, without the member's knowledge. */
        void alter(String key, String value, char letter) {
            byte[] row = key.getBytes(StandardCharsets.UTF_8);
            try (WriteTxn txn = data.backend.begin()) {
                byte[] record = Keys.copy(txn.get(Tables.HEAD, row));
                record[new String(record, StandardCharsets.ISO_8859_1).indexOf(value)] = (byte) letter;
                txn.put(Tables.HEAD, row, record);
                txn.commit(data.backend.appliedIndex());
            }
        }
    }
}
