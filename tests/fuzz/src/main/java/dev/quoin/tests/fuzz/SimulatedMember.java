package dev.quoin.tests.fuzz;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.consensus.Bootstrap;
import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.host.Agent;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.transport.ApiMethod;
import dev.quoin.api.transport.CallListener;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.consensus.raft.runtime.RaftProvider;
import dev.quoin.core.cluster.InitialMembers;
import dev.quoin.core.cluster.MemberInfo;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.snapshot.BackendHome;
import dev.quoin.core.store.Tables;
import dev.quoin.node.AuthOptions;
import dev.quoin.node.FeatureOptions;
import dev.quoin.node.Node;
import dev.quoin.node.NodeConfig;
import dev.quoin.node.NodeEnvironment;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthenticateResponse;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.sim.SimNetwork;
import dev.quoin.testkit.storage.memory.MemoryBackendProvider;
import dev.quoin.testkit.transport.MemoryCall;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A one-member cluster with the real core and Raft, on an in-memory disk and backend, in virtual time. */
final class SimulatedMember implements BackendHome, AutoCloseable {
    private static final InitialMembers FOUNDERS =
            new InitialMembers(Map.of("m", List.of("http://127.0.0.1:2380")), "fuzz");
    private static final MemberIdentity IDENTITY = FOUNDERS.identity("m");
    private static final Path LOG = Path.of("/wal");
    private static final int CHEAPEST_BCRYPT = 4;

    private final SimHost host = SimHost.alone(1);
    private final Agent loop = host.startAgent("client-loop", 1 << 12, () -> {});
    private final Node node;
    private @Nullable String token;
    private boolean ready;

    @SuppressWarnings("NullAway") // The node uses this object only to open its backend.
    SimulatedMember() throws IOException {
        host.disk().createDirectories(LOG);
        RaftProvider raft = new RaftProvider();
        PeerHub peers = new PeerHub(new SimNetwork(host.simulation()).connect(IDENTITY.memberId()));
        Bootstrap bootstrap = new Bootstrap(FOUNDERS.changes());
        node = new Node(
                new NodeConfig(new MemberInfo(IDENTITY, "m", List.of("http://127.0.0.1:2379"), "3.7.1", 1), options()),
                new NodeEnvironment(host, this, peers, List.of()),
                machine -> raft.open(
                        raft.configSpec().read(Map.of()),
                        new ConsensusContext(host, LOG, IDENTITY, bootstrap, machine, peers)));
        node.start();
        node.whenReady(() -> ready = true);
        host.simulation().runUntil("the member is ready", () -> ready, Duration.ofMinutes(1));
    }

    private static FeatureOptions options() {
        FeatureOptions usual = FeatureOptions.DEFAULT;
        return new FeatureOptions(
                usual.requests(),
                usual.leases(),
                usual.watch(),
                usual.store(),
                usual.cluster(),
                usual.corruption(),
                usual.compaction(),
                AuthOptions.of("simple", Duration.ZERO, CHEAPEST_BCRYPT, 1),
                usual.metering());
    }

    @Override
    public StorageBackend open() {
        return emptyBackend();
    }

    static StorageBackend emptyBackend() {
        MemoryBackendProvider memory = new MemoryBackendProvider();
        return memory.open(memory.configSpec().read(Map.of()), new StorageBackendContext(Path.of("data"), Tables.ALL));
    }

    @Override
    public Staged stage() {
        throw new UnsupportedOperationException("a single member receives no snapshots");
    }

    /**
     * Sends a request with the token of the latest login, and returns the responses so far. A call that is still
     * waiting, such as a watch, stays open.
     */
    List<byte[]> call(EtcdMethods method, byte[] request) throws InvalidProtocolBufferException {
        Client call = new Client(method, token);
        ByteBuffer message = ByteBuffer.wrap(request);
        switch (Objects.requireNonNull(node.api().method(method.path()))) {
            case ApiMethod.Unary unary -> loop.offer(() -> unary.handler().handle(call, message));
            case ApiMethod.Streaming stream ->
                loop.offer(() -> {
                    CallListener listener = stream.handler().open(call);
                    call.whenRequested(() -> listener.onMessage(message));
                });
        }
        pass(Duration.ofMillis(20));
        if (method == EtcdMethods.AUTHENTICATE && !call.responses.isEmpty()) {
            token = AuthenticateResponse.parseFrom(call.responses.getFirst()).getToken();
        }
        return call.responses;
    }

    /** Advances virtual time. Throws if the member exits. */
    void pass(Duration time) {
        host.simulation().runFor(time);
    }

    @Override
    public void close() {
        node.close();
        loop.close();
    }

    private final class Client extends MemoryCall {
        private final List<byte[]> responses = new ArrayList<>();
        private final @Nullable String credentials;
        private @Nullable Runnable delivery;
        private boolean requested;
        private boolean ended;

        Client(EtcdMethods method, @Nullable String credentials) {
            super(method.path(), loop::offer);
            this.credentials = credentials;
        }

        void whenRequested(Runnable deliver) {
            delivery = deliver;
            deliverOnce();
        }

        private void deliverOnce() {
            Runnable deliver = delivery;
            if (requested && !ended && deliver != null) {
                delivery = null;
                deliver.run();
            }
        }

        @Override
        public void request(int messages) {
            requested = true;
            loop().execute(this::deliverOnce);
        }

        @Override
        public @Nullable String header(String name) {
            return name.equals("token") ? credentials : null;
        }

        @Override
        public ByteBuffer allocate(int size) {
            return ByteBuffer.allocate(size);
        }

        @Override
        protected void received(byte[] message) {
            responses.add(message);
        }

        @Override
        public void close(StatusCode code, String message) {
            ended = true;
        }

        @Override
        public boolean isReady() {
            return !ended;
        }

        @Override
        public boolean isCancelled() {
            return false;
        }
    }
}
