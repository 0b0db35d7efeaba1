package dev.quoin.tests.metamorphic;

import com.google.protobuf.Message;
import dev.quoin.api.consensus.Bootstrap;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.core.auth.password.PasswordOptions;
import dev.quoin.core.cluster.InitialMembers;
import dev.quoin.core.cluster.MemberInfo;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.snapshot.BackendHome;
import dev.quoin.core.store.Tables;
import dev.quoin.node.AuthOptions;
import dev.quoin.node.FeatureOptions;
import dev.quoin.node.Node;
import dev.quoin.node.NodeConfig;
import dev.quoin.node.NodeEnvironment;
import dev.quoin.node.fixture.SimulatedNode;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.sim.SimNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A complete node on a backend, driven through its API in one thread and in virtual time. It can be restarted. */
final class CoreUnderTest implements AutoCloseable {

    private static final InitialMembers FOUNDERS =
            new InitialMembers(Map.of("default", List.of("http://localhost:2380")), "etcd-cluster");

    static final MemberIdentity IDENTITY = FOUNDERS.identity("default");

    private final StorageBackendProvider provider;
    private final Path directory;
    private final SimHost host;
    private final FeatureOptions options;
    private final List<byte[]> log = new ArrayList<>();
    private SimulatedNode running;
    private StorageBackend backend;

    CoreUnderTest(StorageBackendProvider provider, Path directory, long seed) {
        this(provider, directory, seed, withCheapPasswords(FeatureOptions.DEFAULT));
    }

    CoreUnderTest(StorageBackendProvider provider, Path directory, long seed, FeatureOptions options) {
        this.options = options;
        this.provider = provider;
        this.directory = directory;
        this.host = SimHost.alone(seed);
        open();
    }

    private static FeatureOptions withCheapPasswords(FeatureOptions options) {
        return new FeatureOptions(
                options.requests(),
                options.leases(),
                options.watch(),
                options.store(),
                options.cluster(),
                options.corruption(),
                options.compaction(),
                AuthOptions.of("simple", Duration.ZERO, PasswordOptions.MIN_COST, PasswordOptions.DEFAULT.threads()),
                options.metering());
    }

    private void open() {
        Node node = new Node(
                config(),
                new NodeEnvironment(
                        host,
                        home(),
                        new PeerHub(new SimNetwork(host.simulation()).connect(IDENTITY.memberId())),
                        List.of()),
                machine -> new LocalLog(host, log, IDENTITY.memberId(), new Bootstrap(FOUNDERS.changes()), machine));
        running = new SimulatedNode(host, node);
        running.awaitReady();
    }

    private BackendHome home() {
        return new BackendHome() {
            @Override
            public StorageBackend open() {
                backend = provider.open(
                        provider.configSpec().read(Map.of()), new StorageBackendContext(directory, Tables.ALL));
                return backend;
            }

            @Override
            public Staged stage() {
                throw new UnsupportedOperationException("a single member receives no snapshots");
            }
        };
    }

    private NodeConfig config() {
        return new NodeConfig(
                new MemberInfo(IDENTITY, "default", List.of("http://localhost:2379"), "3.7.1", 1), options);
    }

    RecordedCall call(EtcdMethods method, Message request) {
        return callAs(null, method, request);
    }

    RecordedCall stream(EtcdMethods method, Message request) {
        return streamAs(null, method, request);
    }

    RecordedCall callAs(@Nullable String token, EtcdMethods method, Message request) {
        return running.call(method, request, headers(token));
    }

    RecordedCall streamAs(@Nullable String token, EtcdMethods method, Message request) {
        return running.begin(method, request, headers(token));
    }

    private static Map<String, String> headers(@Nullable String token) {
        return token == null ? Map.of() : Map.of("token", token);
    }

    void runUntil(String what, java.util.function.BooleanSupplier condition) {
        running.runUntil(what, condition);
    }

    /** Advances virtual time. */
    void pass(Duration time) {
        host.simulation().runFor(time);
    }

    /** Returns the number of entries that a restart after a crash would replay. */
    long unsyncedEntries() {
        return backend.appliedIndex() - backend.durableIndex();
    }

    void restart() {
        close();
        open();
    }

    @Override
    public void close() {
        running.close();
    }
}
