package dev.quoin.control.corruption;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.peer.PeerHandler;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.control.admission.Verdict;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreTxn;
import dev.quoin.core.store.StoreView;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Tests that a member refuses to start only if a peer has a different hash for the same revision and the same compacted
 * revision.
 */
class InitialCheckTest {
    private static final long TIMEOUT = Duration.ofSeconds(7).toNanos();
    private static final Verdict REFUSED =
            new Verdict.Refuse(Verdict.Cause.OTHER_DATA, "1 found data inconsistency with peers");

    private final Simulation simulation = new Simulation(1);
    private final SimNetwork network = new SimNetwork(simulation);
    private final CheckedMember starting = new CheckedMember(1);
    private final CheckedMember peer = new CheckedMember(2);

    @Test
    void passesWithEqualDataEvenIfPeerIsAhead() {
        bothPut("key", "value");
        peer.serve();
        assertThat(check()).isEmpty();
        peer.put("more", "value");
        assertThat(check()).isEmpty();
    }

    @Test
    void failsWithDifferentData() {
        bothPut("key", "value");
        starting.put("next", "one");
        peer.put("next", "other");
        peer.serve();
        assertThat(check()).contains(REFUSED);
    }

    @Test
    void skipsPeerThatCompactedFurtherOrLags() {
        starting.put("next", "one");
        peer.put("next", "other");
        peer.put("next", "another");
        peer.serve();
        peer.apply(txn -> txn.compact(3));
        assertThat(check()).isEmpty();
        starting.apply(txn -> txn.compact(2));
        starting.put("a", "");
        starting.put("b", "");
        assertThat(check()).isEmpty();
    }

    @Test
    void doesNotWaitForUnreachablePeer() {
        bothPut("key", "value");
        long begun = simulation.now();
        assertThat(check()).isEmpty();
        assertThat(simulation.now() - begun).isLessThan(TIMEOUT);
    }

    @Test
    void majorityDecides() {
        CheckedMember third = new CheckedMember(3);
        List<CheckedMember> all = List.of(starting, peer, third);
        bothPut("key", "value");
        third.put("key", "other");
        all.forEach(each -> each.apply(txn -> ClusterTable.put(txn.tables(), member(3))));
        all.forEach(CheckedMember::serve);
        assertThat(check(starting, true)).isEmpty();
        assertThat(check(third, true))
                .contains(new Verdict.Repair(
                        "3 found data inconsistency with peers: a majority of the voters has a different hash"));
        assertThat(check(starting, false)).isEmpty();
        assertThat(check(third, false))
                .contains(new Verdict.Refuse(Verdict.Cause.OTHER_DATA, "3 found data inconsistency with peers"));
    }

    private void bothPut(String key, String value) {
        starting.put(key, value);
        peer.put(key, value);
    }

    /** Runs the check and returns the verdict, unless the member may start. */
    private Optional<Verdict> check() {
        return check(starting, false);
    }

    private Optional<Verdict> check(CheckedMember member, boolean repairs) {
        List<Optional<Verdict>> replies = new ArrayList<>();
        member.check(repairs, replies::add);
        simulation.runUntil("checked", () -> !replies.isEmpty(), Duration.ofMinutes(1));
        return replies.getFirst();
    }

    /** A member's store and peer transport. */
    private final class CheckedMember {
        private final long id;
        private final SimHost host;
        private final Store store;
        private final HashKeeper hashes;
        private final PeerHub peers;

        CheckedMember(long id) {
            this.id = id;
            this.host = new SimHost(simulation, "m" + id);
            MemoryBackendProvider provider = new MemoryBackendProvider();
            this.store = Store.open(provider.open(
                    provider.configSpec().read(Map.of()), new StorageBackendContext(Path.of("data"), Tables.ALL)));
            this.hashes = new HashKeeper(host, store);
            this.peers = new PeerHub(network.connect(id));
            network.locate(URI.create(url(id)), id);
            apply(txn -> List.of(1L, 2L).forEach(member -> ClusterTable.put(txn.tables(), member(member))));
        }

        void serve() {
            hashes.respond(peers, () -> false, () -> 0);
            peers.start(new Silent());
        }

        void check(boolean repairs, Consumer<Optional<Verdict>> done) {
            try (StoreView view = store.openView()) {
                new InitialCheck(host, peers, new MemberIdentity(1, id), view.backend(), TIMEOUT)
                        .compareHashes(
                                store,
                                hashes,
                                repairs,
                                verdict -> done.accept(
                                        verdict instanceof Verdict.Join ? Optional.empty() : Optional.of(verdict)));
            }
        }

        void put(String key, String value) {
            byte[] bytes = value.getBytes(UTF_8);
            apply(txn -> txn.put(key.getBytes(UTF_8), bytes, 0, bytes.length, 0));
        }

        void apply(Consumer<StoreTxn> request) {
            StoreTxn txn = store.begin();
            request.accept(txn);
            txn.endRequest();
            store.commit(txn, store.backend().appliedIndex() + 1);
        }
    }

    private static Member member(long id) {
        return Member.newBuilder().setID(id).addPeerURLs(url(id)).build();
    }

    private static String url(long id) {
        return "http://m" + id + ":2380";
    }

    /** A no-op engine. These tests use only RPCs. */
    static final class Silent implements PeerHandler {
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
            throw new UnsupportedOperationException("unexpected RPC: " + method);
        }
    }
}
