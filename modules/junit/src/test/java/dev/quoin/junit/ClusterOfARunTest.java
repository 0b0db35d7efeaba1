package dev.quoin.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.quoin.embedded.MemberState.Life;
import dev.quoin.embedded.QuoinCluster;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Tests that classes can share a cluster, which is closed at the end of the run. */
class ClusterOfARunTest {
    private static final List<QuoinCluster> SEEN = new ArrayList<>();

    private static EtcdClusterExtension shared() {
        return EtcdClusterExtension.builder()
                .withClusterName("of-a-run")
                .forTheRun()
                .build();
    }

    static class First {
        @RegisterExtension
        static final EtcdClusterExtension CLUSTER = shared();

        @Test
        void looks() {
            SEEN.add(CLUSTER.cluster());
            assertThat(CLUSTER.cluster().states()).allMatch(state -> state.life() == Life.RUNNING);
        }
    }

    static class Second {
        @RegisterExtension
        static final EtcdClusterExtension CLUSTER = shared();

        @Test
        void looks() {
            SEEN.add(CLUSTER.cluster());
            assertThat(CLUSTER.cluster().states()).allMatch(state -> state.life() == Life.RUNNING);
        }
    }

    @Test
    void sharesClusterAcrossClassesUntilRunEnds() {
        LauncherFactory.create()
                .execute(LauncherDiscoveryRequestBuilder.request()
                        .selectors(selectClass(First.class), selectClass(Second.class))
                        .build());
        assertThat(SEEN).hasSize(2);
        assertThat(SEEN.getFirst()).isSameAs(SEEN.getLast());
        assertThat(SEEN.getFirst().states()).allMatch(state -> state.life() == Life.STOPPED);
        assertThat(EtcdClusterExtension.cluster("of-a-run")).isNull();
    }
}
