package dev.quoin.consensus.raft.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.api.peer.PeerTransport.Lane;
import dev.quoin.testkit.consensus.SimCluster;
import dev.quoin.testkit.consensus.SimMember;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests that proposals wait when they exceed the leader's in-flight limit, regardless of which member proposed them.
 */
class BulkLoadTest {
    private static final String LARGE = "x".repeat(32 << 10);

    private boolean bulkLaneFull;

    @Test
    void proposalsOfAllMembersWaitForTheLeader() {
        SimCluster cluster = started(7);
        List<SimCluster.Proposal> proposals = new ArrayList<>();
        for (SimMember member : cluster.members()) {
            for (int i = 0; i < 16; i++) {
                proposals.add(cluster.propose(member, member.id() + "-" + i + LARGE));
            }
        }

        cluster.simulation().runFor(Duration.ofSeconds(1));

        assertThat(proposals.stream().map(SimCluster.Proposal::dropped)).containsOnly("");
        for (SimMember member : cluster.members()) {
            assertThat(member.machine().commands().size()).isEqualTo(proposals.size());
        }
    }

    @Test
    void followerKeepsProposalsWhileItsLinkIsFull() {
        SimCluster cluster = started(3);
        SimMember follower = cluster.member(cluster.awaitLeader().id() % 3 + 1);
        bulkLaneFull = true;
        cluster.propose(follower, "first");
        cluster.propose(follower, "second");
        cluster.simulation().runFor(Duration.ofMillis(500));

        bulkLaneFull = false;
        cluster.simulation().runFor(Duration.ofMillis(500));

        assertThat(SimCluster.commandsOf(follower)).containsExactly("first", "second");
    }

    @Test
    void waitingProposalsAreBoundedInBytesAndTime() {
        SimCluster cluster = started(1);
        SimMember member = cluster.awaitLeader();
        member.host().disk().setMaxSyncNanos(Duration.ofHours(1).toNanos());
        cluster.propose(member, "blocks the log");
        cluster.simulation().runFor(Duration.ofMillis(1));
        String mebibyte = "x".repeat(1 << 20);
        List<SimCluster.Proposal> proposals = new ArrayList<>();
        for (int i = 0; i < 32; i++) {
            proposals.add(cluster.propose(member, mebibyte));
        }

        assertThat(proposals.stream().map(SimCluster.Proposal::accepted)).containsOnly(true);
        assertThat(cluster.propose(member, "too much").accepted()).isFalse();

        cluster.simulation().runFor(Duration.ofSeconds(10));
        assertThat(proposals.getLast().dropped()).isEqualTo("OVERLOADED");
        assertThat(cluster.propose(member, "fits again").accepted()).isTrue();
    }

    private SimCluster started(int size) {
        SimCluster cluster =
                new SimCluster(1, withLimitedLinks(new RaftProvider()), Map.of("max-uncommitted-bytes", "1MiB"), size);
        cluster.startAll();
        cluster.awaitKnownLeader();
        cluster.awaitAgreement();
        return cluster;
    }

    /**
     * Wraps a provider so that its links can fill up, as those of a real transport do. Plain simulated links never fill
     * up.
     */
    private ConsensusProvider withLimitedLinks(ConsensusProvider raft) {
        return proxy(ConsensusProvider.class, (self, method, arguments) -> {
            if (method.getName().equals("open") && arguments[1] instanceof ConsensusContext c) {
                arguments[1] = new ConsensusContext(
                        c.host(), c.directory(), c.identity(), c.bootstrap(), c.stateMachine(), limited(c.peers()));
            }
            return method.invoke(raft, arguments);
        });
    }

    private PeerTransport limited(PeerTransport links) {
        return proxy(
                PeerTransport.class,
                (self, method, arguments) ->
                        bulkLaneFull && method.getName().equals("send") && arguments[1] == Lane.BULK
                                ? false
                                : method.invoke(links, arguments));
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
