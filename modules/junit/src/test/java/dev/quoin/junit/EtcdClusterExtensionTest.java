package dev.quoin.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.embedded.MemberState.Life;
import dev.quoin.embedded.QuoinServer;
import dev.quoin.testkit.node.JsonClient;
import java.net.URI;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests a per-class cluster: faults are removed between tests, and data is kept. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class EtcdClusterExtensionTest {
    @RegisterExtension
    static final EtcdClusterExtension CLUSTER = EtcdClusterExtension.builder()
            .withNodes(3)
            .withClusterName("of-a-class")
            .withPrefix("node")
            .build();

    /** A per-test cluster that runs alongside the per-class one. */
    @RegisterExtension
    final EtcdClusterExtension own = EtcdClusterExtension.builder().build();

    @Test
    @Order(1)
    void testCanKillLeader() {
        assertThat(CLUSTER.clientEndpoints()).hasSize(3);
        assertThat(CLUSTER.cluster().members())
                .extracting(QuoinServer::name)
                .containsExactly("node1", "node2", "node3");
        assertThat(CLUSTER.peerEndpoints()).hasSize(3).doesNotContainAnyElementsOf(CLUSTER.clientEndpoints());
        assertThat(EtcdClusterExtension.cluster("of-a-class")).isSameAs(CLUSTER.cluster());
        assertThat(put(CLUSTER.cluster().killLeader().clientUrl())).isFalse();
        assertThat(put(CLUSTER.cluster().leader().clientUrl())).isTrue();
        assertThat(own.cluster()).isNotSameAs(CLUSTER.cluster());
    }

    @Test
    @Order(2)
    void nextTestSeesAllMembersRunningAndDataKept() {
        assertThat(CLUSTER.cluster().states()).allMatch(state -> state.life() == Life.RUNNING);
        CLUSTER.restart(1, TimeUnit.MILLISECONDS);
        for (URI endpoint : CLUSTER.clientEndpoints()) {
            assertThat(get(endpoint)).isEqualTo("v");
        }
        assertThat(get(own.clientEndpoints().getFirst())).isEmpty();
    }

    private static boolean put(URI endpoint) {
        try (JsonClient client = new JsonClient(endpoint)) {
            return client.put("k", "v") == 200;
        } catch (AssertionError e) {
            return false;
        }
    }

    private static String get(URI endpoint) {
        try (JsonClient client = new JsonClient(endpoint)) {
            return client.get("k");
        }
    }
}
