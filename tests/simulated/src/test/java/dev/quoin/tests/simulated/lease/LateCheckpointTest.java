package dev.quoin.tests.simulated.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.ReadView;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.lease.LeaseTable;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseKeepAliveRequest;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests an engine that applies a lease checkpoint after the entry that should clear it. */
class LateCheckpointTest {
    @Test
    void acknowledgedRenewalLeavesNoCheckpoint() throws IOException {
        try (NodeFixture member = new NodeFixture()) {
            member.callSuccessfully(
                    EtcdMethods.LEASE_GRANT,
                    LeaseGrantRequest.newBuilder().setID(7).setTTL(400).build());
            member.host.simulation().runFor(Duration.ofSeconds(299));
            member.log().loseNextProposal = true;
            member.run("a checkpoint is proposed", () -> !member.log().loseNextProposal);
            InternalRaftRequest checkpoint =
                    InternalRaftRequest.parseFrom(member.log().commands.getLast());

            RecordedCall renewal = member.stream(
                    EtcdMethods.LEASE_KEEP_ALIVE,
                    LeaseKeepAliveRequest.newBuilder().setID(7).build());
            member.host.simulation().runFor(Duration.ofMillis(100));
            member.log().apply(checkpoint.toBuilder());
            member.run("the lease is renewed", () -> !renewal.messages().isEmpty());

            try (ReadView view = member.backend().openView()) {
                assertThat(LeaseTable.find(view, 7).remainingSeconds()).isZero();
            }
        }
    }
}
