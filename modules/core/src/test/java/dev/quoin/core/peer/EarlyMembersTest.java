package dev.quoin.core.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerHandler;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.api.peer.PeerTransport.Lane;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.cluster.ClusterHistory;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.KnownCluster;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.Tables;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.protocol.rpc.ResponseHeader;
import dev.quoin.testkit.host.Simulation;
import dev.quoin.testkit.sim.SimNetwork;
import dev.quoin.testkit.storage.memory.MemoryBackendProvider;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Tests messaging in both directions with a member that runs an early Quoin version, whose messages have no data
 * directory IDs.
 */
class EarlyMembersTest {
    private static final long OWN = 1;
    private static final long EARLY = 2;
    private static final Duration ON_THE_WAY = Duration.ofMillis(10);

    /** Version, kind, sender, receiver, term 5, previous index, previous term, commit index and no entries. */
    private static final String EARLY_APPEND = "01 03 0200000000000000 0100000000000000 05 07 05 07 00";

    private static final String OWN_APPEND = "01 03 0100000000000000 0200000000000000 05 07 05 07 00";
    private static final String OWN_READ = "01 0f 0100000000000000 0200000000000000 00 1122334455667788";
    private static final String OWN_HEARTBEAT = "01 08 0100000000000000 0200000000000000 05 07 09";
    private static final String NO_LIVES = "00".repeat(16);

    private final Simulation simulation = new Simulation(1);
    private final SimNetwork network = new SimNetwork(simulation);
    private final PeerHub own = new PeerHub(network.connect(OWN));
    private final PeerTransport early = network.connect(EARLY);
    private final Engine ownEngine = new Engine();
    private final Engine earlyEngine = new Engine();

    EarlyMembersTest() {
        own.start(ownEngine);
        early.start(earlyEngine);
    }

    @Test
    void translatesMessagesInBothDirections() {
        early.send(OWN, Lane.BULK, List.of(bytes(EARLY_APPEND)));
        simulation.runFor(ON_THE_WAY);
        assertThat(ownEngine.received).containsExactly(text(EARLY_APPEND) + "00");

        // An engine sends a message with large entries as several byte arrays. The field that the early format omits is
        // in the last array.
        own.send(EARLY, Lane.BULK, List.of(bytes(OWN_APPEND), bytes("01")));
        own.send(EARLY, Lane.URGENT, List.of(bytes(OWN_READ + "8501")));
        own.send(EARLY, Lane.URGENT, List.of(bytes(OWN_HEARTBEAT)));
        simulation.runFor(ON_THE_WAY);
        assertThat(earlyEngine.received)
                .containsExactlyInAnyOrder(text(OWN_APPEND), text(OWN_READ), text(OWN_HEARTBEAT));
    }

    @Test
    void usesCurrentFormatBeforeFirstMessageFromPeer() {
        own.send(EARLY, Lane.URGENT, List.of(bytes(OWN_HEARTBEAT)));
        simulation.runFor(ON_THE_WAY);
        assertThat(earlyEngine.received).containsExactly(NO_LIVES + text(OWN_HEARTBEAT));
    }

    @Test
    void forgetsEarlyMemberOnDisconnect() {
        LegacyMembers members = new LegacyMembers();
        members.received(EARLY, bytes(EARLY_APPEND));
        assertThat(members.includes(EARLY)).isTrue();
        members.forget(EARLY);
        assertThat(members.includes(EARLY)).isFalse();
    }

    /** A store that an earlier release restored has the member list of a restore, but no history. */
    @Test
    void expectsMarksOnlyFromAPeerWithARestoredHistory() {
        MemoryBackendProvider provider = new MemoryBackendProvider();
        StorageBackend backend = provider.open(
                provider.configSpec().read(Map.of()), new StorageBackendContext(Path.of("data"), Tables.ALL));
        try (WriteTxn txn = backend.begin()) {
            ClusterTable.put(txn, Member.newBuilder().setID(OWN).setName("m1").build());
            txn.commit(1);
        }
        ResponseHeader header = ResponseHeader.newBuilder().setMemberId(OWN).build();
        MembersRpc.respond(own, Store.open(backend), header, () -> true);
        assertThat(queryMembers().restored()).isTrue();
        assertThat(queryMembers().sendsMarks()).isFalse();

        new ClusterHistory(7, true, 0).assignTo(backend);
        MembersRpc.respond(own, Store.open(backend), header, () -> true);
        assertThat(queryMembers().sendsMarks()).isTrue();
    }

    private KnownCluster queryMembers() {
        URI url = URI.create("http://m1:2380");
        network.locate(url, OWN);
        CompletableFuture<KnownCluster> cluster = MembersRpc.query(early, url);
        simulation.runUntil("the member list", cluster::isDone, Duration.ofMinutes(1));
        return cluster.join();
    }

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(text(hex));
    }

    private static String text(String hex) {
        return hex.replace(" ", "");
    }

    /** Records received messages. */
    static final class Engine implements PeerHandler {
        private final List<String> received = new ArrayList<>();

        @Override
        public void received(long from, byte[] message) {
            received.add(HexFormat.of().formatHex(message));
        }

        @Override
        public void unreachable(long memberId) {}

        @Override
        public void removed() {}

        @Override
        public SnapshotReceiver snapshot(long from, byte[] message) throws IOException {
            throw new IOException("no snapshot is sent here");
        }

        @Override
        public void called(String method, byte[] request, Completion<byte[]> reply) {
            reply.failed(new ClusterException(Reason.REJECTED, "no question is asked here"));
        }
    }
}
