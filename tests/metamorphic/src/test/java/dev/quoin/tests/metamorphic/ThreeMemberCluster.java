package dev.quoin.tests.metamorphic;

import com.google.protobuf.Message;
import dev.quoin.api.consensus.Bootstrap;
import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.consensus.raft.runtime.RaftProvider;
import dev.quoin.core.cluster.InitialMembers;
import dev.quoin.core.cluster.MemberInfo;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.snapshot.BackendHome;
import dev.quoin.core.store.Tables;
import dev.quoin.node.FeatureOptions;
import dev.quoin.node.Node;
import dev.quoin.node.NodeConfig;
import dev.quoin.node.NodeEnvironment;
import dev.quoin.node.fixture.SimulatedNode;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.host.Simulation;
import dev.quoin.testkit.sim.SimNetwork;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Three complete members on a real backend, in one thread and in virtual time. */
final class ThreeMemberCluster implements AutoCloseable {
    static final int COUNT = 3;

    private static final Path LOG = Path.of("/member/wal");

    private final StorageBackendProvider backends;
    private final Path folder;
    private final Simulation simulation = new Simulation(1);
    private final SimNetwork network = new SimNetwork(simulation);
    private final InitialMembers founders;
    private final List<Member> members = new ArrayList<>();

    private ThreeMemberCluster(StorageBackendProvider backends, Path folder) {
        this.backends = backends;
        this.folder = folder;
        Map<String, List<String>> urls = new TreeMap<>();
        for (int i = 0; i < COUNT; i++) {
            urls.put("m" + i, List.of("http://m" + i + ":2380"));
        }
        founders = new InitialMembers(urls, "trio");
    }

    static ThreeMemberCluster start(StorageBackendProvider backends, Path folder) {
        ThreeMemberCluster trio = new ThreeMemberCluster(backends, folder);
        for (int i = 0; i < COUNT; i++) {
            trio.members.add(trio.new Member(i));
        }
        trio.members.forEach(Member::start);
        trio.members.forEach(Member::awaitReady);
        return trio;
    }

    Member member(int number) {
        return members.get(number);
    }

    void run(Duration time) {
        simulation.runFor(time);
    }

    @Override
    public void close() {
        members.stream().filter(member -> member.running).forEach(Member::stop);
    }

    /** A member whose process can be stopped and restarted. */
    final class Member implements BackendHome {
        final MemberIdentity identity;
        private final String name;
        private final SimHost host;
        private SimulatedNode node;
        private boolean running;

        Member(int number) {
            name = "m" + number;
            identity = founders.identity(name);
            host = new SimHost(simulation, name);
            network.locate(URI.create("http://" + name + ":2380"), identity.memberId());
            try {
                Files.createDirectory(folder.resolve(name));
                host.disk().createDirectories(LOG);
            } catch (IOException e) {
                throw new AssertionError(e);
            }
            host.disk().settle();
        }

        void start() {
            RaftProvider raft = new RaftProvider();
            PeerHub peers = new PeerHub(network.connect(identity.memberId()));
            Node made = new Node(
                    config(),
                    new NodeEnvironment(host, this, peers, List.of()),
                    machine -> raft.open(
                            raft.configSpec().read(Map.of()),
                            new ConsensusContext(
                                    host, LOG, identity, new Bootstrap(founders.changes()), machine, peers)));
            node = new SimulatedNode(host, made);
            running = true;
        }

        void awaitReady() {
            node.awaitReady();
        }

        void stop() {
            running = false;
            node.close();

            network.disconnect(identity.memberId());
        }

        RecordedCall call(EtcdMethods method, Message request) {
            return call(method, request, false);
        }

        RecordedCall call(EtcdMethods method, Message request, boolean requiresLeader) {
            return node.call(method, request, headers(requiresLeader));
        }

        RecordedCall stream(EtcdMethods method, Message request, boolean requiresLeader) {
            return node.begin(method, request, headers(requiresLeader));
        }

        private static Map<String, String> headers(boolean requiresLeader) {
            return requiresLeader ? Map.of("hasleader", "true") : Map.of();
        }

        /** Sets whether the other members treat this one as an etcd member. */
        void speakAsEtcd(boolean on) {
            network.speakAsEtcd(identity.memberId(), on);
        }

        /** Isolates this member from the others. */
        void isolate() {
            network.isolate(
                    identity.memberId(),
                    members.stream().map(member -> member.identity.memberId()).toList());
        }

        @Override
        public StorageBackend open() {
            return backends.open(
                    backends.configSpec().read(Map.of()), new StorageBackendContext(folder.resolve(name), Tables.ALL));
        }

        @Override
        public Staged stage() {
            throw new UnsupportedOperationException("no member needs a snapshot in this test");
        }

        private NodeConfig config() {
            return new NodeConfig(
                    new MemberInfo(identity, name, List.of("http://" + name + ":2379"), "3.7.1", identity.memberId()),
                    FeatureOptions.DEFAULT);
        }
    }
}
