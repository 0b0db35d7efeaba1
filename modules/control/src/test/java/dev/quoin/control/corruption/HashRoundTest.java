package dev.quoin.control.corruption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.control.corruption.HashReply.State;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.testkit.host.Simulation;
import dev.quoin.testkit.sim.SimNetwork;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests which hashes count if member 1 compares its hash with those of members 2 and 3. */
class HashRoundTest {
    private static final int OWN = 7;
    private static final int OTHER = 8;

    @Test
    void etcdMembersOutvoteMemberWithKeys() {
        assertThat(compare(false, etcd(OTHER), etcd(OTHER)).outvoted()).containsExactly(1L);
    }

    @Test
    void etcdMembersDoNotContradictEmptyStore() {
        Findings found = compare(true, etcd(OTHER), etcd(OTHER));

        assertThat(found.hasDifference()).isFalse();
        assertThat(found.isConfirmed()).isFalse();
        assertThat(compare(true, quoin(OWN), etcd(OTHER)).hasDifference()).isFalse();
    }

    @Test
    void etcdMemberConfirmsEmptyStore() {
        assertThat(compare(true, etcd(OWN), etcd(OTHER)).isConfirmed()).isTrue();
        assertThat(compare(true, etcd(OWN), quoin(OTHER)).outvoted()).containsExactly(3L);
    }

    @Test
    void quoinMembersOutvoteEmptyStore() {
        assertThat(compare(true, quoin(OTHER), quoin(OTHER)).outvoted()).containsExactly(1L);
        assertThat(compare(true, quoin(OTHER), etcd(OTHER)).outvoted()).containsExactly(1L);
    }

    private static HashReply etcd(int hash) {
        return new HashReply(State.FROM_ETCD, hash);
    }

    private static HashReply quoin(int hash) {
        return new HashReply(State.KNOWN, hash);
    }

    private static Findings compare(boolean isAmbiguous, HashReply second, HashReply third) {
        Simulation simulation = new Simulation(1);
        SimNetwork network = new SimNetwork(simulation);
        Map.of(2L, second, 3L, third).forEach((id, reply) -> {
            PeerHub peer = new PeerHub(network.connect(id));
            network.locate(url(id), id);
            peer.respond(HashKeeper.RPC_METHOD, (_, respond) -> respond.done(reply.encode()));
            peer.start(new InitialCheckTest.Silent());
        });
        HashRound round = new HashRound(new HashPoint(5, 5), 0, Map.of(2L, List.of(url(2)), 3L, List.of(url(3))));
        round.query(new PeerHub(network.connect(1)));
        simulation.runUntilIdle();
        if (isAmbiguous) {
            round.markAmbiguous(OWN);
        }
        return round.findings(1, OWN, Set.of(1L, 2L, 3L));
    }

    private static URI url(long id) {
        return URI.create("http://m" + id + ":2380");
    }
}
