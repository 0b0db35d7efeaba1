package dev.quoin.tests.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.auth.Permission;
import dev.quoin.protocol.auth.UserAddOptions;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AlarmRequest;
import dev.quoin.protocol.rpc.AuthRoleAddRequest;
import dev.quoin.protocol.rpc.AuthRoleDeleteRequest;
import dev.quoin.protocol.rpc.AuthRoleGrantPermissionRequest;
import dev.quoin.protocol.rpc.AuthRoleRevokePermissionRequest;
import dev.quoin.protocol.rpc.AuthUserAddRequest;
import dev.quoin.protocol.rpc.AuthUserDeleteRequest;
import dev.quoin.protocol.rpc.AuthUserGrantRoleRequest;
import dev.quoin.protocol.rpc.AuthUserRevokeRoleRequest;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import java.util.List;
import java.util.Random;

/** Generates random requests that go through the log, on a few keys, leases, one user and one role. */
final class LoggedRequests {
    static final String USER = "user";
    static final String ROLE = "role";

    private static final List<Long> LEASES = List.of(1L, 300L, -5L);

    private final Random random;

    record Request(EtcdMethods method, Message message) {
        Request(EtcdMethods method, Message.Builder message) {
            this(method, message.build());
        }
    }

    LoggedRequests(Random random) {
        this.random = random;
    }

    Request next() {
        return switch (random.nextInt(20)) {
            case 0 ->
                new Request(
                        EtcdMethods.LEASE_GRANT,
                        LeaseGrantRequest.newBuilder().setID(lease()).setTTL(1_000_000));
            case 1 ->
                new Request(
                        EtcdMethods.LEASE_REVOKE,
                        LeaseRevokeRequest.newBuilder().setID(lease()));
            case 2, 3 -> administrative();
            case 4, 5, 6 -> new Request(EtcdMethods.KV_DELETE_RANGE, delete());
            case 7, 8, 9, 10, 11, 12 -> new Request(EtcdMethods.KV_TXN, txn(2));
            default -> new Request(EtcdMethods.KV_PUT, put());
        };
    }

    private Request administrative() {
        return switch (random.nextInt(12)) {
            case 0 ->
                new Request(
                        EtcdMethods.AUTH_USER_ADD,
                        AuthUserAddRequest.newBuilder()
                                .setName(USER)
                                .setOptions(UserAddOptions.newBuilder().setNoPassword(true)));
            case 1 ->
                new Request(
                        EtcdMethods.AUTH_USER_DELETE,
                        AuthUserDeleteRequest.newBuilder().setName(USER));
            case 2, 3 ->
                new Request(
                        EtcdMethods.AUTH_ROLE_ADD,
                        AuthRoleAddRequest.newBuilder().setName(ROLE));
            case 4 ->
                new Request(
                        EtcdMethods.AUTH_ROLE_DELETE,
                        AuthRoleDeleteRequest.newBuilder().setRole(ROLE));
            case 5 ->
                new Request(
                        EtcdMethods.AUTH_USER_GRANT_ROLE,
                        AuthUserGrantRoleRequest.newBuilder().setUser(USER).setRole(ROLE));
            case 6 ->
                new Request(
                        EtcdMethods.AUTH_USER_REVOKE_ROLE,
                        AuthUserRevokeRoleRequest.newBuilder().setName(USER).setRole(ROLE));
            case 7 ->
                new Request(
                        EtcdMethods.AUTH_ROLE_REVOKE_PERMISSION,
                        AuthRoleRevokePermissionRequest.newBuilder()
                                .setRole(ROLE)
                                .setKey(key())
                                .setRangeEnd(end()));
            case 8 ->
                new Request(
                        EtcdMethods.MAINTENANCE_ALARM,
                        AlarmRequest.newBuilder().setAction(AlarmRequest.AlarmAction.DEACTIVATE));
            default ->
                new Request(
                        EtcdMethods.AUTH_ROLE_GRANT_PERMISSION,
                        AuthRoleGrantPermissionRequest.newBuilder()
                                .setName(ROLE)
                                .setPerm(Permission.newBuilder()
                                        .setPermTypeValue(random.nextInt(3))
                                        .setKey(key())
                                        .setRangeEnd(end())));
        };
    }

    private TxnRequest.Builder txn(int levels) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int i = random.nextInt(3); i > 0; i--) {
            txn.addCompare(compare());
        }
        for (int i = 1 + random.nextInt(2); i > 0; i--) {
            txn.addSuccess(operation(levels));
        }
        return txn.addFailure(operation(levels));
    }

    private Compare.Builder compare() {
        Compare.Builder compare = Compare.newBuilder()
                .setKey(key())
                .setRangeEnd(end())
                .setResultValue(random.nextInt(4))
                .setTargetValue(random.nextInt(5));
        return switch (random.nextInt(4)) {
            case 0 -> compare.setValue(value());
            case 1 -> compare.setLease(lease());
            case 2 -> compare.setVersion(random.nextInt(3));
            default -> compare;
        };
    }

    private RequestOp.Builder operation(int levels) {
        RequestOp.Builder operation = RequestOp.newBuilder();
        return switch (random.nextInt(levels == 0 ? 5 : 6)) {
            case 0 ->
                operation.setRequestRange(
                        RangeRequest.newBuilder().setKey(key()).setRangeEnd(end()));
            case 1 -> operation.setRequestDeleteRange(delete());
            case 5 -> operation.setRequestTxn(txn(levels - 1));
            default -> operation.setRequestPut(put());
        };
    }

    private PutRequest.Builder put() {
        PutRequest.Builder put = PutRequest.newBuilder().setKey(key()).setPrevKv(random.nextBoolean());
        return switch (random.nextInt(12)) {
            case 0 -> put.setIgnoreValue(true);
            case 1 -> put.setValue(value()).setIgnoreLease(true);
            case 2, 3 -> put.setValue(value()).setLease(lease());
            default -> put.setValue(value());
        };
    }

    private DeleteRangeRequest.Builder delete() {
        return DeleteRangeRequest.newBuilder().setKey(key()).setRangeEnd(end()).setPrevKv(random.nextBoolean());
    }

    private ByteString key() {
        return ByteString.copyFrom(new byte[] {(byte) ('a' + random.nextInt(12))});
    }

    private ByteString end() {
        return random.nextInt(4) == 0 ? key() : ByteString.EMPTY;
    }

    private ByteString value() {
        return ByteString.copyFromUtf8("v".repeat(random.nextInt(3)));
    }

    private long lease() {
        return LEASES.get(random.nextInt(LEASES.size()));
    }
}
