package dev.quoin.tests.simulated.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.LeaseLeasesRequest;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import org.junit.jupiter.api.Test;

/** Tests that a member without a quorum serves no read that did not ask for stale data. */
class ReadsWithoutQuorumTest {
    @Test
    void transactionWithOnlyComparisonsFails() {
        assertTimesOut(
                EtcdMethods.KV_TXN,
                TxnRequest.newBuilder()
                        .addCompare(Compare.newBuilder().setKey(ByteString.copyFromUtf8("k")))
                        .build());
    }

    @Test
    void leaseListFails() {
        assertTimesOut(EtcdMethods.LEASE_LEASES, LeaseLeasesRequest.getDefaultInstance());
    }

    private static void assertTimesOut(EtcdMethods method, MessageLite request) {
        try (NodeFixture fixture = new NodeFixture()) {
            fixture.log().holdBarriers();
            assertThat(fixture.call(method, request).text()).contains("timed out");
        }
    }
}
