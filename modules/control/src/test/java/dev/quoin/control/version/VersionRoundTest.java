package dev.quoin.control.version;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerHandler;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.core.cluster.MemberVersion;
import dev.quoin.core.cluster.QuotaReport;
import dev.quoin.core.cluster.StateRules;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.peer.VersionRpc;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.Tables;
import dev.quoin.testkit.host.Simulation;
import dev.quoin.testkit.sim.SimNetwork;
import dev.quoin.testkit.storage.memory.MemoryBackendProvider;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests version discovery. Some tests include members that run an early Quoin version. Such members lack the version
 * RPC, and they prevent the switch to the new state machine rules.
 */
class VersionRoundTest {
    private static final String VERSION = "3.7.1";

    private final Simulation simulation = new Simulation(1);
    private final SimNetwork network = new SimNetwork(simulation);
    private final PeerHub asking = member(1, true);

    @Test
    void detectsEarlyMemberByRejectedRpc() {
        PeerHub present = member(2, true);
        PeerHub early = member(3, false);
        Map<Long, MemberVersion> versions = query();
        assertThat(versions).containsOnlyKeys(2L, 3L);
        assertThat(versions.get(2L))
                .isEqualTo(new MemberVersion(
                        VERSION, MemberVersion.NOT_DECIDED, StateRules.NEWEST, MemberVersion.FORMATS, false));
        assertThat(versions.get(3L).server()).isEqualTo(VERSION);
        assertThat(versions.get(3L).understandsNewestRules()).isFalse();
        present.close();
        early.close();
    }

    @Test
    void omitsUnreachableMember() {
        member(2, true);
        assertThat(query()).containsOnlyKeys(2L);
    }

    @Test
    void detectsEtcdByMissingQuoinField() {
        MemberVersion etcd =
                MemberVersion.read("{\"etcdserver\":\"3.5.33\",\"etcdcluster\":\"3.5.0\"}".getBytes(UTF_8));
        assertThat(etcd).isEqualTo(new MemberVersion("3.5.33", "3.5.0", 0, 0, true));
        assertThat(etcd.understandsNewestRules()).isTrue();
        assertThat(etcd.isBehind("3.7.0")).isTrue();
        assertThat(etcd.isBehind("3.5.0")).isFalse();
        assertThat(etcd.isBehind(null)).isFalse();
        for (String page : List.of("", "404 page not found\n", "[]", "{}", "{\"etcdserver\":{}}")) {
            assertThat(MemberVersion.read(page.getBytes(UTF_8))).as(page).isNull();
        }
    }

    private Map<Long, MemberVersion> query() {
        List<Map<Long, MemberVersion>> replies = new ArrayList<>();
        VersionRound.query(asking, Map.of(2L, List.of(url(2)), 3L, List.of(url(3))), VERSION, replies::add);
        simulation.runUntil("all have answered", () -> !replies.isEmpty(), Duration.ofMinutes(1));
        return replies.getFirst();
    }

    private PeerHub member(long id, boolean knowsTheQuestion) {
        MemoryBackendProvider provider = new MemoryBackendProvider();
        Store store = Store.open(provider.open(
                provider.configSpec().read(Map.of()), new StorageBackendContext(Path.of("data"), Tables.ALL)));
        PeerHub hub = new PeerHub(network.connect(id));
        network.locate(url(id), id);
        if (knowsTheQuestion) {
            VersionRpc.respond(hub, store, VERSION, () -> QuotaReport.NONE);
        }
        hub.start(new Engine());
        return hub;
    }

    private static URI url(long id) {
        return URI.create("http://m" + id + ":2380");
    }

    /** Rejects RPCs with the error text that every version of the real engine uses. */
    private static final class Engine implements PeerHandler {
        @Override
        public void received(long from, byte[] message) {}

        @Override
        public void unreachable(long memberId) {}

        @Override
        public void removed() {}

        @Override
        public SnapshotReceiver snapshot(long from, byte[] message) {
            throw new UnsupportedOperationException("no snapshots here");
        }

        @Override
        public void called(String method, byte[] request, Completion<byte[]> reply) {
            reply.failed(new ClusterException(Reason.REJECTED, "the consensus engine answers no question: " + method));
        }
    }
}
