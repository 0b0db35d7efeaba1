package dev.quoin.tests.simulated.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.ReadView;
import dev.quoin.core.audit.AuditHook;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.cluster.ClusterVersion;
import dev.quoin.node.FeatureOptions;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import dev.quoin.tests.simulated.fixture.NodeFixture.SimulatedHome;
import org.junit.jupiter.api.Test;

/**
 * Tests a cluster that starts from the data of another etcd release. The cluster version must change to the version
 * that the members serve.
 */
class ClusterVersionTest {
    private static void reachesServedVersion(String stored) {
        SimulatedHome slot = new SimulatedHome(txn -> ClusterTable.version(txn, stored));
        try (NodeFixture fixture = new NodeFixture(FeatureOptions.DEFAULT, AuditHook.NONE, slot)) {
            fixture.run("the cluster's version changes from " + stored, () -> {
                try (ReadView view = fixture.backend().openView()) {
                    return "3.7.0".equals(ClusterTable.version(view));
                }
            });
        }
    }

    @Test
    void upgradesOlderVersion() {
        reachesServedVersion("3.5.0");
        reachesServedVersion("3.6.0");
    }

    @Test
    void lowersVersionOfEtcd38EvenIfAMemberCannotStart() {
        reachesServedVersion("3.8.0");
        assertThat(ClusterVersion.next("3.8.0", null, null)).isEqualTo("3.7.0");
    }

    @Test
    void comparesOnlyMajorAndMinorVersion() {
        assertThat(ClusterVersion.next("3.7.0", "3.7.1", null)).isNull();
        assertThat(ClusterVersion.next("3.10.0", "3.7.1", null)).isNull();
        assertThat(ClusterVersion.next("3.5.0", "3.7.1", null)).isEqualTo("3.7.0");
        assertThat(ClusterVersion.next(null, "3.7.1", null)).isEqualTo("3.7.0");
        assertThat(ClusterVersion.of("3.7.1")).isEqualTo("3.7.0");
    }

    @Test
    void theVersionFollowsTheLowestMember() {
        assertThat(ClusterVersion.next(null, "3.6.14", null)).isEqualTo("3.6.0");
        // While a member's version is unknown, only a new cluster gets a version.
        assertThat(ClusterVersion.next(null, null, null)).isEqualTo("3.0.0");
        assertThat(ClusterVersion.next("3.6.0", null, null)).isNull();
        assertThat(ClusterVersion.next("3.5.0", "3.7.0-rc.0", null)).isEqualTo("3.7.0");
        assertThat(ClusterVersion.next("3.7.0", "3.7.1", null)).isNull();
        assertThat(ClusterVersion.next("3.7.0", "3.6.14", null)).isNull();
    }

    @Test
    void downgradeLowersOneMinorVersion() {
        assertThat(ClusterVersion.next("3.7.0", "3.7.1", "3.6.0")).isEqualTo("3.6.0");
        assertThat(ClusterVersion.next("3.7.0", "3.7.1", "3.5.0")).isNull();
        // The cluster version has reached the downgrade target, and stays there while members are replaced.
        assertThat(ClusterVersion.next("3.6.0", "3.6.14", "3.6.0")).isNull();
        assertThat(ClusterVersion.next("3.6.0", "3.7.1", "3.6.0")).isNull();
    }
}
