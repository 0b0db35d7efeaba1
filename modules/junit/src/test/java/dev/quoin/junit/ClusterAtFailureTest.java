package dev.quoin.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Tests that a failure report includes the state of the cluster. */
class ClusterAtFailureTest {
    static class Failing {
        @RegisterExtension
        static final EtcdClusterExtension CLUSTER =
                EtcdClusterExtension.builder().withClusterName("doomed").build();

        @Test
        void fails() {
            CLUSTER.cluster().member(0).kill();
            throw new AssertionError("on purpose");
        }
    }

    @Test
    void attachesClusterStateToFailure() {
        List<Throwable> failures = new ArrayList<>();
        LauncherDiscoveryRequest request = LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(Failing.class))
                .build();
        LauncherFactory.create().execute(request, new TestExecutionListener() {
            @Override
            public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                result.getThrowable().ifPresent(failures::add);
            }
        });
        assertThat(failures).singleElement().satisfies(failure -> {
            assertThat(failure).hasMessage("on purpose");
            assertThat(List.of(failure.getSuppressed()))
                    .singleElement()
                    .asString()
                    .contains("cluster doomed", "name=m1", "life=STOPPED");
        });
    }
}
