package dev.quoin.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.embedded.QuoinCluster;
import dev.quoin.embedded.QuoinServer;
import dev.quoin.testkit.node.JsonClient;
import java.net.URI;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests that {@code @ExtendWith} provides a single-member cluster through test parameters. */
@ExtendWith(EtcdClusterExtension.class)
class ParametersTest {
    @Test
    void allParametersReferToSameCluster(QuoinCluster cluster, QuoinServer server, URI endpoint) {
        assertThat(cluster.members()).containsExactly(server);
        assertThat(endpoint).isEqualTo(server.clientUrl());
        try (JsonClient client = new JsonClient(endpoint)) {
            assertThat(client.put("k", "v")).isEqualTo(200);
        }
    }

    @Nested
    class InANestedClass {
        @Test
        void reusesEnclosingCluster(QuoinCluster cluster) {
            assertThat(EtcdClusterExtension.cluster(cluster.name())).isSameAs(cluster);
        }
    }
}
