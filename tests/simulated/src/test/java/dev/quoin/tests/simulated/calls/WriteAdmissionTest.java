package dev.quoin.tests.simulated.calls;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.protocol.auth.UserAddOptions;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthEnableRequest;
import dev.quoin.protocol.rpc.AuthUserAddRequest;
import dev.quoin.protocol.rpc.AuthUserGrantRoleRequest;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Writes beyond the in-flight limit wait, and each of them gets a response. */
class WriteAdmissionTest {

    private static final ByteString MEBIBYTE = ByteString.copyFrom(new byte[1 << 20]);
    private static final long OTHER_MEMBER = 99;

    private final NodeFixture fixture = new NodeFixture();

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void slowBackendCausesNoTimeouts() {
        fixture.log().applyEvery(Duration.ofMillis(20));
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int i = 0; i < 16; i++) {
            txn.addSuccess(RequestOp.newBuilder().setRequestPut(put("k" + i, ByteString.EMPTY)));
        }
        List<RecordedCall> calls = IntStream.range(0, 800)
                .mapToObj(i -> fixture.begin(EtcdMethods.KV_TXN, txn.build()))
                .toList();

        runFor(Duration.ofSeconds(17));

        assertThat(calls)
                .filteredOn(call -> !call.isOk())
                .extracting(RecordedCall::text)
                .isEmpty();
    }

    @Test
    void waitingWritesTimeOutTogetherWithoutLeader() {
        fixture.log().lead(0);
        List<RecordedCall> calls = largePuts(12);

        runFor(Duration.ofSeconds(9));

        assertThat(calls).extracting(RecordedCall::text).containsOnly("etcdserver: request timed out");
        fixture.log().lead(NodeFixture.IDENTITY.memberId());
        assertThat(fixture.call(EtcdMethods.KV_PUT, put("after", MEBIBYTE)).isOk())
                .isTrue();
    }

    @Test
    void boundsWritesInFlightAndWritesThatWaitOnTheHeap() {
        fixture.log().applyEvery(Duration.ofSeconds(1));
        int before = fixture.log().commands.size();
        List<RecordedCall> calls = largePuts(70);

        runFor(Duration.ofMillis(500));

        assertThat(fixture.log().commands.size() - before).isBetween(1, 16);
        assertThat(calls.getLast().text()).isEqualTo("etcdserver: too many requests");
        assertThat(calls.subList(0, 60)).noneMatch(RecordedCall::isEnded);
        fixture.close();
        assertThat(calls).allMatch(RecordedCall::isEnded);
    }

    @Test
    void doesNotProposeWriteThatWasCancelledWhileWaiting() throws Exception {
        fixture.log().applyEvery(Duration.ofMillis(100));
        largePuts(4);
        RecordedCall cancelled = fixture.begin(EtcdMethods.KV_PUT, put("cancelled", ByteString.EMPTY));
        runFor(Duration.ofMillis(10));
        cancelled.cancel();

        fixture.callSuccessfully(EtcdMethods.KV_PUT, put("later", ByteString.EMPTY));

        assertThat(count("cancelled")).isZero();
    }

    @Test
    void leaseRevocationOvertakesWaitingWrites() {
        grantLease(60);
        fixture.log().applyEvery(Duration.ofMillis(100));
        List<RecordedCall> calls = largePuts(12);

        fixture.callSuccessfully(
                EtcdMethods.LEASE_REVOKE,
                LeaseRevokeRequest.newBuilder().setID(7).build());

        assertThat(calls.getLast().isEnded()).isFalse();
    }

    @Test
    void leaseExpiryIsNotProposedAgainUnderAnotherLeader() throws Exception {
        grantLease(2);
        fixture.callSuccessfully(
                EtcdMethods.KV_PUT,
                put("leased", ByteString.EMPTY).toBuilder().setLease(7).build());
        runFor(Duration.ofSeconds(1));
        fixture.log().loseLeadershipAtNextProposal = true;
        fixture.run("the expiry is proposed", () -> fixture.log().status().leaderId() == 0);
        runFor(Duration.ofSeconds(1));

        fixture.log().lead(OTHER_MEMBER);
        runFor(Duration.ofSeconds(1));

        assertThat(count("leased")).isOne();
    }

    @Test
    void boundsWritesThatWaitForSecondPermissionCheck() {
        fixture.callSuccessfully(
                EtcdMethods.AUTH_USER_ADD,
                AuthUserAddRequest.newBuilder()
                        .setName("root")
                        .setOptions(UserAddOptions.newBuilder().setNoPassword(true))
                        .build());
        fixture.callSuccessfully(
                EtcdMethods.AUTH_USER_GRANT_ROLE,
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser("root")
                        .setRole("root")
                        .build());
        fixture.callSuccessfully(EtcdMethods.AUTH_ENABLE, AuthEnableRequest.getDefaultInstance());

        for (int round = 0; round < 2; round++) {
            fixture.log().holdBarriers();
            List<RecordedCall> calls = largePuts(36);
            runFor(Duration.ofMillis(100));
            fixture.log().releaseBarriers();
            runFor(Duration.ofMillis(100));

            assertThat(calls.getFirst().text()).isEqualTo("etcdserver: user name is empty");
            assertThat(calls.getLast().text()).isEqualTo("etcdserver: too many requests");
        }
    }

    private void grantLease(long seconds) {
        fixture.callSuccessfully(
                EtcdMethods.LEASE_GRANT,
                LeaseGrantRequest.newBuilder().setID(7).setTTL(seconds).build());
    }

    private long count(String key) throws Exception {
        RangeRequest get =
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
        return RangeResponse.parseFrom(fixture.callSuccessfully(EtcdMethods.KV_RANGE, get))
                .getCount();
    }

    private List<RecordedCall> largePuts(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> fixture.begin(EtcdMethods.KV_PUT, put("large", MEBIBYTE)))
                .toList();
    }

    private void runFor(Duration time) {
        fixture.host.simulation().runFor(time);
    }

    private static PutRequest put(String key, ByteString value) {
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(value)
                .build();
    }
}
