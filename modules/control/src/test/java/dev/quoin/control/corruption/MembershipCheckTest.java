package dev.quoin.control.corruption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.api.transport.Page;
import dev.quoin.control.admission.Verdict;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.ImportMark;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.store.Tables;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.host.Simulation;
import dev.quoin.testkit.sim.SimNetwork;
import dev.quoin.testkit.storage.memory.MemoryBackendProvider;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the membership check of member 1. Its imported data lists members 1, 2 and 3, and records member 7 as removed.
 */
class MembershipCheckTest {
    private static final long CLUSTER = 0xC1;
    private static final long OTHER_CLUSTER = 0xC2;

    private final Simulation simulation = new Simulation(1);
    private final SimNetwork network = new SimNetwork(simulation);
    private final MemoryBackendProvider provider = new MemoryBackendProvider();
    private final StorageBackend backend =
            provider.open(provider.configSpec().read(Map.of()), new StorageBackendContext(Path.of("data"), Tables.ALL));

    @BeforeEach
    void storeMembers() {
        try (WriteTxn txn = backend.begin()) {
            for (long id = 1; id <= 3; id++) {
                ClusterTable.put(
                        txn, Member.newBuilder().setID(id).addPeerURLs(url(id)).build());
            }
            ClusterTable.remove(txn, 7);
            txn.commit(10);
        }
    }

    @Test
    void startsIfPeersAgree() {
        serve(2, CLUSTER, 1, 2, 3);
        serve(3, CLUSTER, 1, 2, 3);
        assertThat(check()).isEmpty();
    }

    @Test
    void startsIfPeersAreDownOrHang() {
        network.serve(URI.create(url(2)), path -> (request, reply) -> {});
        assertThat(check()).isEmpty();
    }

    @Test
    void startsIfItLagsBehindMembershipChanges() {
        serve(2, CLUSTER, 1, 2, 4, 5);
        assertThat(check()).isEmpty();
    }

    @Test
    void startsIfPeersLag() {
        serve(2, CLUSTER, 2, 7);
        serve(3, CLUSTER);
        assertThat(check()).isEmpty();
    }

    @Test
    void startsIfOnlyAMinorityBelongsToAnotherCluster() {
        serve(2, OTHER_CLUSTER, 8);
        assertThat(check()).isEmpty();
    }

    @Test
    void refusesIfTheMajorityBelongsToAnotherCluster() {
        serve(2, OTHER_CLUSTER, 8, 9);
        serve(3, OTHER_CLUSTER, 8, 9);
        assertThat(check()).contains("members [2, 3] belong to another cluster");
    }

    @Test
    void decodesRefusalByAnotherCluster() {
        refuseAll("cluster ID mismatch: this is c2, not c1");
        assertThat(check()).contains("members [2, 3] belong to another cluster");
    }

    @Test
    void startsIfPeersHaveNoClusterYet() {
        refuseAll("cluster ID mismatch: this is 0, not c1");
        assertThat(check()).isEmpty();
    }

    private void refuseAll(String text) {
        for (long peer = 2; peer <= 3; peer++) {
            PeerHub hub = new PeerHub(network.connect(peer));
            hub.respond(
                    "members",
                    (_, reply) -> reply.failed(new ClusterException(ClusterException.Reason.REJECTED, text)));
            hub.start(new InitialCheckTest.Silent());
            network.locate(URI.create(url(peer)), peer);
        }
    }

    @Test
    void refusesIfHistoriesHaveDiverged() {
        serve(2, CLUSTER, 1, 2, 4, 7);
        assertThat(check()).contains("it has [1, 2, 3] and the peer has [1, 2, 4, 7]");
    }

    @Test
    void refusesIfClusterNoLongerListsThisMember() {
        serve(2, CLUSTER, 2, 4);
        assertThat(check()).contains("disagrees with its peer at http://m2:2380");
    }

    @Test
    void isNeededOnlyUntilAnEntryBeyondTheImportedLogIsApplied() {
        assertThat(ImportMark.isUnconfirmed(backend)).isFalse();
        ImportMark.write(backend, 10);
        assertThat(ImportMark.isUnconfirmed(backend)).isTrue();
        try (WriteTxn txn = backend.begin()) {
            txn.commit(11);
        }
        assertThat(ImportMark.isUnconfirmed(backend)).isFalse();
    }

    private static String url(long id) {
        return "http://m" + id + ":2380";
    }

    /** Serves etcd's member list at the peer URL of a member. */
    private void serve(long peer, long cluster, long... ids) {
        String list =
                Arrays.stream(ids).mapToObj(id -> "{\"id\":" + id + "}").collect(Collectors.joining(",", "[", "]"));
        Page page = Page.of(200, "application/json", Map.of("x-etcd-cluster-id", Long.toHexString(cluster)), list);
        network.serve(URI.create(url(peer)), path -> (request, reply) -> reply.accept(page));
    }

    /** Returns why the member refuses to start, or an empty string. */
    private String check() {
        List<String> results = new ArrayList<>();
        try (ReadView view = backend.openView()) {
            new InitialCheck(
                            new SimHost(simulation, "m1"),
                            new PeerHub(network.connect(1)),
                            new MemberIdentity(CLUSTER, 1),
                            view,
                            Duration.ofSeconds(7).toNanos())
                    .compareMembers(
                            verdict -> results.add(verdict instanceof Verdict.Refuse refusal ? refusal.reason() : ""));
        }
        simulation.runUntil("checked", () -> !results.isEmpty(), Duration.ofMinutes(1));
        return results.getFirst();
    }
}
