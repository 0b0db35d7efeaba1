package dev.quoin.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.embedded.QuoinCluster;
import dev.quoin.testkit.node.JsonClient;
import java.net.URI;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.LoggerFactory;

/** Tests calls that are written for jetcd's extension, and a builder that builds two extensions. */
class JetcdCompatibilityTest {
    private static final EtcdClusterExtension.Builder BUILDER =
            EtcdClusterExtension.builder().withSsl(true).withSsl(false).withMountDirectory(true);

    @RegisterExtension
    static final EtcdClusterExtension FIRST = BUILDER.build();

    /** Built before the first cluster starts, so that a shared configuration would show. */
    private static final EtcdClusterExtension SECOND =
            BUILDER.withPrefix("second").withDebug(true).build();

    @RegisterExtension
    final EtcdClusterExtension second = SECOND;

    @Test
    void supportsJetcdCallsAndKeepsExtensionsIndependent() throws InterruptedException {
        QuoinCluster cluster = FIRST.cluster();
        assertThat(cluster.clusterName()).isEqualTo(FIRST.clusterName()).isNotEqualTo(second.clusterName());
        assertThat(cluster.member(0).name()).isEqualTo("m1");
        assertThat(second.cluster().member(0).name()).isEqualTo("second1");
        assertThat(logsDebug()).isTrue();

        URI endpoint = cluster.containers().getFirst().clientEndpoint();
        assertThat(endpoint).hasScheme("http");
        assertThat(cluster.clientEndpoints()).containsExactly(endpoint);
        try (JsonClient client = new JsonClient(endpoint)) {
            assertThat(client.put("k", "v")).isEqualTo(200);
        }
        cluster.restart(1, TimeUnit.MILLISECONDS);
        try (JsonClient client = new JsonClient(endpoint)) {
            assertThat(client.get("k")).isEqualTo("v");
        }
    }

    @AfterAll
    static void debugLoggingEndsWithTheTest() {
        assertThat(logsDebug()).isFalse();
    }

    private static boolean logsDebug() {
        return LoggerFactory.getLogger("dev.quoin.core").isDebugEnabled();
    }
}
