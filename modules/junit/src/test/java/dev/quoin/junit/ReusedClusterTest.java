package dev.quoin.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.embedded.MemberState;
import dev.quoin.embedded.QuoinCluster;
import dev.quoin.embedded.QuoinServer;
import dev.quoin.testkit.node.JsonClient;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that a partition that one test leaves behind does not affect the next test. */
@Tag("full")
class ReusedClusterTest {
    @RegisterExtension
    static final EtcdClusterExtension CLUSTER =
            EtcdClusterExtension.builder().withNodes(3).build();

    @RepeatedTest(3)
    void everyMemberAcceptsWritesAfterLeaderWasIsolated() {
        QuoinCluster cluster = CLUSTER.cluster();
        List<MemberState> states = cluster.states();
        QuoinServer leader = cluster.leader();
        assertThat(states)
                .extracting(MemberState::leaderId)
                .containsOnly(leader.state().memberId());
        for (URI endpoint : cluster.endpoints()) {
            try (JsonClient client = new JsonClient(endpoint)) {
                assertThat(client.put("k", "v")).isEqualTo(200);
            }
        }

        cluster.isolate(leader);
        cluster.leaderBeside(leader);
    }
}
