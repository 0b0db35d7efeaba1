package dev.quoin.tests.simulated.lease;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseKeepAliveRequest;
import dev.quoin.protocol.rpc.LeaseKeepAliveResponse;
import dev.quoin.protocol.rpc.LeaseLeasesRequest;
import dev.quoin.protocol.rpc.LeaseLeasesResponse;
import dev.quoin.protocol.rpc.LeaseTimeToLiveRequest;
import dev.quoin.protocol.rpc.LeaseTimeToLiveResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests that a lease's remaining TTL, as seen by a client, never increases before the lease is gone. */
class LeaseEndTest {
    @Test
    void remainingTtlDecreasesUntilExpiry() throws Exception {
        try (NodeFixture fixture = new NodeFixture()) {
            fixture.callSuccessfully(
                    EtcdMethods.LEASE_GRANT,
                    LeaseGrantRequest.newBuilder().setID(7).setTTL(2).build());
            fixture.callSuccessfully(
                    EtcdMethods.KV_PUT,
                    PutRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("k"))
                            .setLease(7)
                            .build());
            List<Long> seen = new ArrayList<>();
            for (int i = 0; i < 400; i++) {
                seen.add(poll(fixture).getTTL());
                fixture.host.simulation().runFor(Duration.ofMillis(10));
            }
            assertThat(seen.stream().distinct().toList()).containsExactly(2L, 1L, 0L, -1L);
            LeaseTimeToLiveResponse last = poll(fixture);
            assertThat(last.getGrantedTTL()).isZero();
            assertThat(last.getKeysCount()).isZero();
        }
    }

    @Test
    void leaseReportedAsExpiredIsNotListed() throws Exception {
        try (NodeFixture fixture = new NodeFixture()) {
            fixture.callSuccessfully(
                    EtcdMethods.LEASE_GRANT,
                    LeaseGrantRequest.newBuilder().setID(7).setTTL(1).build());
            while (poll(fixture).getTTL() >= 0) {
                fixture.host.simulation().runFor(Duration.ofMillis(1));
            }
            assertThat(LeaseLeasesResponse.parseFrom(fixture.callSuccessfully(
                                    EtcdMethods.LEASE_LEASES, LeaseLeasesRequest.getDefaultInstance()))
                            .getLeasesList())
                    .isEmpty();
        }
    }

    @Test
    void respondsToRenewalSentBeforeHalfClose() throws Exception {
        try (NodeFixture fixture = new NodeFixture()) {
            fixture.callSuccessfully(
                    EtcdMethods.LEASE_GRANT,
                    LeaseGrantRequest.newBuilder().setID(7).setTTL(60).build());
            RecordedCall call = fixture.stream(
                    EtcdMethods.LEASE_KEEP_ALIVE,
                    LeaseKeepAliveRequest.newBuilder().setID(7).build());
            call.loop().execute(() -> Objects.requireNonNull(call.listener()).onHalfClose());
            fixture.run("the stream ends", () -> call.status() != null);
            assertThat(LeaseKeepAliveResponse.parseFrom(call.response()).getTTL())
                    .isEqualTo(60);
        }
    }

    private static LeaseTimeToLiveResponse poll(NodeFixture fixture) throws Exception {
        return LeaseTimeToLiveResponse.parseFrom(fixture.callSuccessfully(
                EtcdMethods.LEASE_TIME_TO_LIVE,
                LeaseTimeToLiveRequest.newBuilder().setID(7).setKeys(true).build()));
    }
}
