package dev.quoin.node;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.host.Agent;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.audit.AuditHook;
import dev.quoin.core.cluster.InitialMembers;
import dev.quoin.core.cluster.MemberInfo;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.snapshot.BackendHome;
import dev.quoin.node.fixture.SimulatedNode;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.sim.SimNetwork;
import dev.quoin.testkit.storage.memory.MemoryBackendProvider;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A whole node with a scripted engine and an in-memory backend. Runs on one thread, in virtual time. */
final class NodeFixture implements AutoCloseable {
    static final InitialMembers FOUNDERS =
            new InitialMembers(Map.of("default", List.of("http://localhost:2380")), "etcd-cluster");
    static final MemberIdentity IDENTITY = FOUNDERS.identity("default");

    final SimHost host;
    final Node node;
    private final SimulatedHome slot;
    private final SimulatedNode running;
    private @Nullable ScriptedLog log;
    private int viewsOnEngineThread;

    /** A simulated machine with an in-memory backend. */
    static final class SimulatedHome implements BackendHome {
        final SimHost host = SimHost.alone(1);
        final SimNetwork network = new SimNetwork(host.simulation());
        private final Consumer<WriteTxn> content;
        private @Nullable StorageBackend backend;

        @Nullable
        Authenticator providers;

        private Runnable viewOpened = () -> {};

        SimulatedHome() {
            this(nothing -> {});
        }

        /**
         * Creates a simulated machine.
         *
         * @param content writes the initial content of the backend
         */
        SimulatedHome(Consumer<WriteTxn> content) {
            this.content = content;
        }

        NodeEnvironment environment() {
            return environment(AuditHook.NONE);
        }

        NodeEnvironment environment(AuditHook audit) {
            PeerHub peers = new PeerHub(network.connect(IDENTITY.memberId()));
            return new NodeEnvironment(host, this, peers, List.of(), audit, null, null, providers);
        }

        @Override
        public StorageBackend open() {
            MemoryBackendProvider provider = new MemoryBackendProvider();
            StorageBackend opened = provider.open(
                    provider.configSpec().read(Map.of()), new StorageBackendContext(Path.of("data"), Node.tables()));
            try (WriteTxn txn = opened.begin()) {
                content.accept(txn);
                txn.commit(0);
            }
            backend = opened;
            return new WatchedBackend(opened, () -> viewOpened.run(), () -> {});
        }

        @Override
        public Staged stage() {
            throw new UnsupportedOperationException("a single member receives no snapshots");
        }

        StorageBackend backend() {
            return Objects.requireNonNull(backend);
        }
    }

    NodeFixture() {
        this(AuditHook.NONE);
    }

    NodeFixture(AuditHook audit) {
        this(FeatureOptions.DEFAULT, audit);
    }

    NodeFixture(FeatureOptions options, AuditHook audit) {
        this(options, audit, new SimulatedHome());
    }

    /** Starts a member on a machine whose backend may already contain data. */
    NodeFixture(FeatureOptions options, AuditHook audit, SimulatedHome slot) {
        this(new NodeConfig(config().member(), options), audit, slot);
    }

    NodeFixture(NodeConfig config, AuditHook audit, SimulatedHome slot) {
        this.slot = slot;
        host = slot.host;

        node = new Node(
                config,
                slot.environment(audit),
                machine -> log = new ScriptedLog(host, machine, IDENTITY.memberId(), FOUNDERS.changes()));
        slot.viewOpened = () -> viewsOnEngineThread += log().onEngineThread ? 1 : 0;
        running = new SimulatedNode(host, node);
        running.awaitReady();
    }

    static NodeConfig config() {
        return new NodeConfig(
                new MemberInfo(IDENTITY, "default", List.of("http://localhost:2379"), "3.7.1", 1),
                FeatureOptions.DEFAULT);
    }

    /** Returns the number of views opened in the engine's callbacks, which must not block. */
    int viewsOnEngineThread() {
        return viewsOnEngineThread;
    }

    Agent loop() {
        return running.loop();
    }

    void onLoop(Runnable task) {
        loop().offer(task);
    }

    ScriptedLog log() {
        return Objects.requireNonNull(log);
    }

    /** Begins a unary call. */
    RecordedCall begin(EtcdMethods method, MessageLite request) {
        return running.begin(method, request, Map.of());
    }

    /** Begins a call with headers. */
    RecordedCall begin(EtcdMethods method, MessageLite request, Map<String, String> headers) {
        return running.begin(method, request, headers);
    }

    /** Makes a unary call and waits for its end. */
    RecordedCall call(EtcdMethods method, MessageLite request) {
        return running.call(method, request, Map.of());
    }

    /** Makes a call with headers and waits for its end. */
    RecordedCall call(EtcdMethods method, MessageLite request, Map<String, String> headers) {
        return running.call(method, request, headers);
    }

    /** Makes a unary call that must succeed. */
    ByteString callSuccessfully(EtcdMethods method, MessageLite request) {
        return call(method, request).response();
    }

    /** Opens a stream and sends its first message. */
    RecordedCall stream(EtcdMethods method, MessageLite request) {
        return begin(method, request);
    }

    void run(String what, BooleanSupplier until) {
        running.runUntil(what, until);
    }

    /** Returns the backend, so that a test can corrupt it. */
    StorageBackend backend() {
        return slot.backend();
    }

    @Override
    public void close() {
        running.close();
    }
}
