package dev.quoin.tests.simulated.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.node.Node;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import org.junit.jupiter.api.Test;

/** Tests that a failed start leaks no resources. */
class FailingStartTest {
    @Test
    void closesOpenedComponentsIfEngineFailsToOpen() {
        NodeFixture.SimulatedHome slot = new NodeFixture.SimulatedHome();
        assertThatThrownBy(() -> new Node(NodeFixture.config(), slot.environment(), machine -> {
                    assertThat(slot.host.runningAgents()).isNotEmpty();
                    throw new ClusterException(Reason.CORRUPT, "the log is damaged");
                }))
                .isInstanceOf(ClusterException.class)
                .hasMessage("the log is damaged");
        assertThat(slot.host.runningAgents()).isEmpty();
        assertThatThrownBy(() -> slot.backend().openView()).isInstanceOf(RuntimeException.class);
    }
}
