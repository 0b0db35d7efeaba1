package dev.quoin.tests.simulated.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.consensus.Priority;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.Tables;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.LeaseCheckpoint;
import dev.quoin.protocol.rpc.LeaseCheckpointRequest;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseKeepAliveRequest;
import dev.quoin.protocol.rpc.LeaseKeepAliveResponse;
import dev.quoin.protocol.rpc.LeaseLeasesRequest;
import dev.quoin.protocol.rpc.LeaseLeasesResponse;
import dev.quoin.protocol.rpc.LeaseTimeToLiveRequest;
import dev.quoin.protocol.rpc.LeaseTimeToLiveResponse;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a member that is elected before its store has everything that earlier leaders committed. */
class LeaseTakeOverTest {
    private static final long LEASE = 7;

    private final NodeFixture fixture = new NodeFixture();

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void keepsRenewedLeaseWhoseCheckpointIsClearedAfterElection() throws Exception {
        fixture.callSuccessfully(
                EtcdMethods.LEASE_GRANT,
                LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(620).build());
        applyCheckpoint(20);
        electWithLaggingStore();
        applyCheckpoint(0);
        fixture.log().releaseBarriers();
        runSeconds(30);
        LeaseTimeToLiveResponse response = LeaseTimeToLiveResponse.parseFrom(fixture.callSuccessfully(
                EtcdMethods.LEASE_TIME_TO_LIVE,
                LeaseTimeToLiveRequest.newBuilder().setID(LEASE).build()));
        assertThat(response.getTTL()).isBetween(585L, 595L);
    }

    @Test
    void expiresLeaseThatReachesStoreAfterElection() throws Exception {
        electWithLaggingStore();
        storeLeaseAsSnapshotDoes(5);
        fixture.log().releaseBarriers();
        runSeconds(10);
        LeaseLeasesResponse response = LeaseLeasesResponse.parseFrom(
                fixture.callSuccessfully(EtcdMethods.LEASE_LEASES, LeaseLeasesRequest.getDefaultInstance()));
        assertThat(response.getLeasesList()).isEmpty();
    }

    @Test
    void renewalWaitsForTakeOver() throws Exception {
        electWithLaggingStore();
        // The renewal skips its own read barrier, so only the take-over can delay it.
        fixture.log().readSafe(true);
        RecordedCall renewal = fixture.stream(
                EtcdMethods.LEASE_KEEP_ALIVE,
                LeaseKeepAliveRequest.newBuilder().setID(LEASE).build());
        runSeconds(1);
        storeLeaseAsSnapshotDoes(60);
        fixture.log().releaseBarriers();
        fixture.run("the renewal has a response", () -> !renewal.messages().isEmpty());
        assertThat(LeaseKeepAliveResponse.parseFrom(renewal.messages().getFirst())
                        .getTTL())
                .isEqualTo(60);
    }

    @Test
    void doesNotExtendOwnGrantThatPrecedesTakeOver() throws Exception {
        electWithLaggingStore();
        fixture.callSuccessfully(
                EtcdMethods.LEASE_GRANT,
                LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(2).build());
        fixture.log().releaseBarriers();
        fixture.host.simulation().runFor(Duration.ofMillis(2900));
        LeaseLeasesResponse response = LeaseLeasesResponse.parseFrom(
                fixture.callSuccessfully(EtcdMethods.LEASE_LEASES, LeaseLeasesRequest.getDefaultInstance()));
        assertThat(response.getLeasesList()).isEmpty();
    }

    private void electWithLaggingStore() {
        fixture.log().lead(0);
        fixture.log().holdBarriers();
        fixture.log().lead(NodeFixture.IDENTITY.memberId());
        runSeconds(1);
    }

    private void applyCheckpoint(long remainingSeconds) {
        byte[] command = InternalRaftRequest.newBuilder()
                .setLeaseCheckpoint(LeaseCheckpointRequest.newBuilder()
                        .addCheckpoints(
                                LeaseCheckpoint.newBuilder().setID(LEASE).setRemainingTTL(remainingSeconds)))
                .build()
                .toByteArray();
        fixture.log().propose(command, Priority.NORMAL, reason -> {});
        runSeconds(1);
    }

    /** Writes the lease's row without a log entry, so that the lessor sees no grant. */
    private void storeLeaseAsSnapshotDoes(long ttlSeconds) {
        byte[] row = ByteBuffer.allocate(2 * Long.BYTES).putLong(ttlSeconds).array();
        long appliedIndex = fixture.backend().appliedIndex();
        try (WriteTxn txn = fixture.backend().begin()) {
            txn.put(Tables.LEASE, Keys.ofLong(LEASE), row);
            txn.commit(appliedIndex);
        }
    }

    private void runSeconds(long seconds) {
        fixture.host.simulation().runFor(Duration.ofSeconds(seconds));
    }
}
