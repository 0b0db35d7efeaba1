package dev.quoin.tests.simulated.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.protocol.auth.UserAddOptions;
import dev.quoin.protocol.lock.LockRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthRoleAddRequest;
import dev.quoin.protocol.rpc.AuthUserAddRequest;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.DeleteRangeResponse;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that a key or name that no backend can store never reaches the log, where it would stop every member. */
class LongKeyTest {
    private static final int MAX_KEY_BYTES = 65_525;
    private static final int MAX_NAME_BYTES = 65_535;
    private static final String TOO_LARGE = "etcdserver: request is too large: the ";
    private static final long LEASE = 1;

    private final NodeFixture fixture = new NodeFixture();

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void longestKeysCanBeOverwrittenAndDeleted() throws InvalidProtocolBufferException {
        grantLease();
        for (ByteString key : List.of(letters(MAX_KEY_BYTES), zeros(MAX_KEY_BYTES / 2))) {
            fixture.callSuccessfully(EtcdMethods.KV_PUT, put(key));
            fixture.callSuccessfully(
                    EtcdMethods.KV_PUT, put(key).toBuilder().setLease(LEASE).build());
            assertThat(delete(key)).isOne();
        }
    }

    @Test
    void refusesLongerKeys() throws InvalidProtocolBufferException {
        for (ByteString key : List.of(letters(70_000), letters(MAX_KEY_BYTES + 1), zeros(MAX_KEY_BYTES / 2 + 1))) {
            assertRefused(EtcdMethods.KV_PUT, put(key));
            TxnRequest txn = TxnRequest.newBuilder()
                    .addSuccess(RequestOp.newBuilder().setRequestPut(put(key)))
                    .build();
            assertRefused(EtcdMethods.KV_TXN, txn);
            assertRefused(
                    EtcdMethods.KV_TXN,
                    TxnRequest.newBuilder()
                            .addSuccess(RequestOp.newBuilder().setRequestTxn(txn))
                            .build());
            assertThat(delete(key)).isZero();
        }
    }

    @Test
    void refusesLockWhoseKeyIsTooLong() {
        grantLease();
        LockRequest lock = LockRequest.newBuilder()
                .setName(letters(70_000))
                .setLease(LEASE)
                .build();
        assertThat(fixture.call(EtcdMethods.LOCK_LOCK, lock).text()).startsWith(TOO_LARGE);
    }

    @Test
    void limitsUserAndRoleNames() {
        fixture.callSuccessfully(EtcdMethods.AUTH_USER_ADD, user(MAX_NAME_BYTES));
        assertRefused(EtcdMethods.AUTH_USER_ADD, user(MAX_NAME_BYTES + 1));
        fixture.callSuccessfully(EtcdMethods.AUTH_ROLE_ADD, role(MAX_NAME_BYTES));
        assertRefused(EtcdMethods.AUTH_ROLE_ADD, role(MAX_NAME_BYTES + 1));
    }

    private void assertRefused(EtcdMethods method, MessageLite request) {
        RecordedCall call = fixture.call(method, request);
        assertThat(call.status()).isEqualTo(StatusCode.INVALID_ARGUMENT);
        assertThat(call.text()).startsWith(TOO_LARGE);
    }

    private void grantLease() {
        fixture.callSuccessfully(
                EtcdMethods.LEASE_GRANT,
                LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(3600).build());
    }

    private long delete(ByteString key) throws InvalidProtocolBufferException {
        DeleteRangeRequest request = DeleteRangeRequest.newBuilder().setKey(key).build();
        return DeleteRangeResponse.parseFrom(fixture.callSuccessfully(EtcdMethods.KV_DELETE_RANGE, request))
                .getDeleted();
    }

    private static PutRequest put(ByteString key) {
        return PutRequest.newBuilder().setKey(key).build();
    }

    private static AuthUserAddRequest user(int nameBytes) {
        return AuthUserAddRequest.newBuilder()
                .setNameBytes(letters(nameBytes))
                .setOptions(UserAddOptions.newBuilder().setNoPassword(true))
                .build();
    }

    private static AuthRoleAddRequest role(int nameBytes) {
        return AuthRoleAddRequest.newBuilder().setNameBytes(letters(nameBytes)).build();
    }

    private static ByteString letters(int count) {
        return ByteString.copyFromUtf8("k".repeat(count));
    }

    private static ByteString zeros(int count) {
        return ByteString.copyFrom(new byte[count]);
    }
}
