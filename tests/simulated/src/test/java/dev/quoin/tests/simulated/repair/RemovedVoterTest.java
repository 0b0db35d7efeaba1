package dev.quoin.tests.simulated.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.MemberRemoveRequest;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RemovedVoterTest {
    /** A survivor that forgot the removal would wait forever for the vote of the removed member. */
    @Test
    void survivorLeadsAloneAfterCrash() {
        try (SimulatedCluster cluster = new SimulatedCluster(2, ClusterOptions.DEFAULT).start()) {
            SimulatedCluster.Machine survivor = cluster.leader();
            SimulatedCluster.Machine removed = cluster.followers().getFirst();
            cluster.run(Duration.ofSeconds(10));
            MemberRemoveRequest request =
                    MemberRemoveRequest.newBuilder().setID(removed.id()).build();
            assertThat(survivor.call(EtcdMethods.MEMBER_REMOVE, request).isOk()).isTrue();

            removed.kill();
            survivor.restart();

            cluster.runUntil("the survivor leads", survivor::leads);
        }
    }
}
