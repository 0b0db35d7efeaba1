package dev.quoin.tests.simulated.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.consensus.Membership;
import dev.quoin.control.admission.Verdict;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.node.Node;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import dev.quoin.tests.simulated.fixture.ScriptedLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that a member refuses to start if Raft's voters differ from the voters in the member table. */
class StoredMembershipTest {
    private static final long SELF = NodeFixture.IDENTITY.memberId();

    @Test
    void refusesToStartAsOnlyVoterOfThreeMembers() {
        assertThat(check(Set.of(SELF), voter(SELF), voter(2), voter(3)))
                .contains("differ from the voting members", "remove this member");
    }

    @Test
    void refusesToStartWithVotersOfAnotherCluster() {
        assertThat(check(Set.of(9L), voter(SELF))).contains("Raft voters [9]");
    }

    @Test
    void startsIfVotersMatch() {
        assertThat(check(Set.of(SELF, 2L), voter(SELF), voter(2), learner(3))).isEmpty();
    }

    /**
     * Some etcd 3.5 releases did not save promotions in the members bucket, so it may list a voter as a learner. Raft's
     * voters are still correct in this case.
     */
    @Test
    void startsIfTableListsVoterAsLearner() {
        assertThat(check(Set.of(SELF, 2L), voter(SELF), learner(2))).isEmpty();
    }

    private static Member voter(long id) {
        return Member.newBuilder()
                .setID(id)
                .addPeerURLs("http://m" + Long.toHexString(id) + ":2380")
                .build();
    }

    private static Member learner(long id) {
        return voter(id).toBuilder().setIsLearner(true).build();
    }

    /** Returns why the member refuses to start, or an empty string. */
    private static String check(Set<Long> voters, Member... members) {
        NodeFixture.SimulatedHome slot = new NodeFixture.SimulatedHome(txn -> {
            List.of(members).forEach(member -> ClusterTable.put(txn, member));
            ClusterTable.configuration(txn, new Membership(voters, Set.of(), Set.of(), Set.of(), false));
        });
        List<String> results = new ArrayList<>();
        try (Node node = new Node(
                NodeFixture.config(),
                slot.environment(),
                machine -> new ScriptedLog(slot.host, machine, SELF, List.of()))) {
            node.check(verdict -> results.add(verdict instanceof Verdict.Refuse refusal ? refusal.reason() : ""));
        }
        assertThat(results).hasSize(1);
        return results.getFirst();
    }
}
