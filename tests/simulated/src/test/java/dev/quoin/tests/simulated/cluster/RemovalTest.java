package dev.quoin.tests.simulated.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.core.cluster.ChangeContext;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.core.peer.PeerDirectory;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.protocol.rpc.MemberRemoveRequest;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Machine;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a removed voter keeps running while a remaining voter may need its vote. */
class RemovalTest {
    @Test
    void removedMemberWaitsForRemainingVoter() {
        try (NodeFixture member = new NodeFixture()) {
            AtomicBoolean exits = new AtomicBoolean();
            member.node.whenRemoved(() -> exits.set(true));
            member.log().apply(ChangeContext.change(MemberChange.Kind.ADD_VOTER, member(2, false), true));
            member.log()
                    .apply(new MemberChange(MemberChange.Kind.REMOVE, NodeFixture.IDENTITY.memberId(), new byte[0]));

            member.host.simulation().runFor(Duration.ofSeconds(10));
            assertThat(exits).isFalse();
            member.run("the member gives up waiting", exits::get);
        }
    }

    /** After a power loss during the sync, the remaining voter would need the removed member's vote again. */
    @Test
    void removedMemberWaitsUntilRemainingVoterHasSynced() {
        try (SimulatedCluster cluster = new SimulatedCluster(2, ClusterOptions.DEFAULT).start()) {
            Machine leader = cluster.leader();
            Machine removed = cluster.followers().getFirst();
            AtomicBoolean exits = new AtomicBoolean();
            removed.node().whenRemoved(() -> exits.set(true));
            cluster.run(Duration.ofSeconds(10));
            leader.data.delayStoreSyncs(Duration.ofSeconds(5));

            leader.begin(
                    EtcdMethods.MEMBER_REMOVE,
                    MemberRemoveRequest.newBuilder().setID(removed.id()).build(),
                    Map.of());

            cluster.run(Duration.ofSeconds(4));
            assertThat(exits).isFalse();
            cluster.run(Duration.ofSeconds(2));
            assertThat(exits).isTrue();
        }
    }

    @Test
    void removedMemberWaitsWhileRemainingVoterCannotSync() {
        try (SimulatedCluster cluster = new SimulatedCluster(2, ClusterOptions.DEFAULT).start()) {
            Machine leader = cluster.leader();
            Machine removed = cluster.followers().getFirst();
            AtomicBoolean exits = new AtomicBoolean();
            removed.node().whenRemoved(() -> exits.set(true));
            cluster.run(Duration.ofSeconds(10));
            leader.data.fillStoreVolume();

            leader.begin(
                    EtcdMethods.MEMBER_REMOVE,
                    MemberRemoveRequest.newBuilder().setID(removed.id()).build(),
                    Map.of());

            cluster.run(Duration.ofSeconds(20));
            assertThat(exits).isFalse();
            cluster.run(Duration.ofSeconds(20));
            assertThat(exits).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyVoterReportsRemovalAtOnce(boolean isLearner) {
        SimHost host = SimHost.alone(1);
        List<Object> removed = new ArrayList<>();
        PeerTransport transport = (PeerTransport) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {PeerTransport.class},
                (_, method, arguments) -> method.getName().equals("removePeer") && removed.add(arguments[0]));
        PeerDirectory directory = new PeerDirectory(transport, 1);
        directory.start(host.startAgent("timer", 4, () -> {}), () -> false);

        directory.update(List.of(member(1, isLearner), member(2, false), member(3, false)));
        directory.update(List.of(member(1, isLearner), member(2, false)));

        assertThat(removed).hasSize(isLearner ? 0 : 1);
        host.simulation().runFor(Duration.ofMinutes(1));
        assertThat(removed).containsExactly(3L);
    }

    private static Member member(long id, boolean isLearner) {
        return Member.newBuilder()
                .setID(id)
                .addPeerURLs("http://m" + id + ":2380")
                .setIsLearner(isLearner)
                .build();
    }
}
