package dev.quoin.tests.robustness.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.auth.Permission;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AlarmRequest;
import dev.quoin.protocol.rpc.AlarmResponse;
import dev.quoin.protocol.rpc.AlarmType;
import dev.quoin.protocol.rpc.AuthEnableRequest;
import dev.quoin.protocol.rpc.AuthRoleAddRequest;
import dev.quoin.protocol.rpc.AuthRoleGrantPermissionRequest;
import dev.quoin.protocol.rpc.AuthUserAddRequest;
import dev.quoin.protocol.rpc.AuthUserGrantRoleRequest;
import dev.quoin.protocol.rpc.AuthenticateRequest;
import dev.quoin.protocol.rpc.AuthenticateResponse;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.HashKVRequest;
import dev.quoin.protocol.rpc.HashKVResponse;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseTimeToLiveRequest;
import dev.quoin.protocol.rpc.LeaseTimeToLiveResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.tests.harness.ApiClient;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;

/** Sample data of every kind that a store can hold. Each release writes it once, and all later releases verify it. */
final class Content {
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final int PUTS = 60;
    private static final int KEYS = 20;
    /**
     * The size of a large value. Some storage engines store large values separately, and this size is enough to trigger
     * that.
     */
    private static final int BIG = 20_000;

    private static final long COMPACTED = 20;
    private static final long LEASE = 77;
    private static final long LEASE_SECONDS = 4_000_000_000L;

    private Content() {}

    /** Writes the sample data, enables authentication, and finally raises a NOSPACE alarm. */
    static void write(ApiClient client) {
        writeKeys(client);
        call(
                client,
                EtcdMethods.KV_COMPACT,
                CompactionRequest.newBuilder()
                        .setRevision(COMPACTED)
                        .setPhysical(true)
                        .build());
        users(client);
        ApiClient root = as(client, "root");
        call(root, EtcdMethods.MAINTENANCE_ALARM, alarm(AlarmRequest.AlarmAction.ACTIVATE));
    }

    static void writeKeys(ApiClient client) {
        for (int i = 0; i < PUTS; i++) {
            call(client, EtcdMethods.KV_PUT, put("k" + i % KEYS, "v" + i, 0));
        }
        call(client, EtcdMethods.KV_PUT, put("big", "x".repeat(BIG), 0));
        call(
                client,
                EtcdMethods.KV_DELETE_RANGE,
                DeleteRangeRequest.newBuilder().setKey(text("k3")).build());
        call(
                client,
                EtcdMethods.LEASE_GRANT,
                LeaseGrantRequest.newBuilder()
                        .setID(LEASE)
                        .setTTL(LEASE_SECONDS)
                        .build());
        call(client, EtcdMethods.KV_PUT, put("leased", "", LEASE));
    }

    private static void users(ApiClient client) {
        for (String user : new String[] {"root", "alice"}) {
            call(
                    client,
                    EtcdMethods.AUTH_USER_ADD,
                    AuthUserAddRequest.newBuilder()
                            .setName(user)
                            .setPassword(user)
                            .build());
        }
        call(
                client,
                EtcdMethods.AUTH_ROLE_ADD,
                AuthRoleAddRequest.newBuilder().setName("reader").build());
        Permission permission = Permission.newBuilder()
                .setPermType(Permission.Type.READ)
                .setKey(text("k"))
                .setRangeEnd(text("l"))
                .build();
        call(
                client,
                EtcdMethods.AUTH_ROLE_GRANT_PERMISSION,
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName("reader")
                        .setPerm(permission)
                        .build());
        call(client, EtcdMethods.AUTH_USER_GRANT_ROLE, grant("alice", "reader"));
        call(client, EtcdMethods.AUTH_USER_GRANT_ROLE, grant("root", "root"));
        call(client, EtcdMethods.AUTH_ENABLE, AuthEnableRequest.getDefaultInstance());
    }

    /** Returns the KV hash at the latest revision, together with that revision and the compact revision. */
    static String hash(ApiClient client) {
        HashKVResponse hash = as(client, "root")
                .call(EtcdMethods.MAINTENANCE_HASH_KV, HashKVRequest.getDefaultInstance(), HashKVResponse.class);
        return hash.getHashRevision() + " " + Integer.toUnsignedLong(hash.getHash()) + " " + hash.getCompactRevision();
    }

    /** Verifies that all sample data is present and that the store accepts writes. */
    static void verify(ApiClient client) {
        ApiClient alice = as(client, "alice");
        assertThat(value(alice, "k1", 0)).isEqualTo("v41");
        assertThat(value(alice, "k1", COMPACTED + 5)).isEqualTo("v21");
        assertThat(value(alice, "k3", 0)).isNull();
        refused("permission denied", () -> value(alice, "big", 0));
        ApiClient root = as(client, "root");
        assertThat(value(root, "big", 0)).hasSize(BIG);
        refused("compacted", () -> value(root, "k1", COMPACTED - 1));
        LeaseTimeToLiveResponse lease = root.call(
                EtcdMethods.LEASE_TIME_TO_LIVE,
                LeaseTimeToLiveRequest.newBuilder().setID(LEASE).setKeys(true).build(),
                LeaseTimeToLiveResponse.class);
        assertThat(lease.getGrantedTTL()).isEqualTo(LEASE_SECONDS);
        assertThat(lease.getKeysList()).containsExactly(text("leased"));
        alarm(root);
        call(root, EtcdMethods.KV_PUT, put("k1", "later", 0));
        assertThat(value(alice, "k1", 0)).isEqualTo("later");
    }

    private static void alarm(ApiClient root) {
        AlarmResponse standing =
                root.call(EtcdMethods.MAINTENANCE_ALARM, alarm(AlarmRequest.AlarmAction.GET), AlarmResponse.class);
        assertThat(standing.getAlarmsList()).hasSize(1);
        refused("database space exceeded", () -> call(root, EtcdMethods.KV_PUT, put("k1", "", 0)));
        call(root, EtcdMethods.MAINTENANCE_ALARM, alarm(AlarmRequest.AlarmAction.DEACTIVATE));
    }

    private static AlarmRequest alarm(AlarmRequest.AlarmAction action) {
        return AlarmRequest.newBuilder()
                .setAction(action)
                .setMemberID(1)
                .setAlarm(AlarmType.NOSPACE)
                .build();
    }

    private static void refused(String why, Runnable request) {
        try {
            request.run();
        } catch (StatusRuntimeException e) {
            assertThat(e).hasMessageContaining(why);
            return;
        }
        throw new AssertionError("not refused: " + why);
    }

    private static ApiClient as(ApiClient client, String user) {
        Metadata login = new Metadata();
        login.put(
                TOKEN,
                client.call(
                                EtcdMethods.AUTHENTICATE,
                                AuthenticateRequest.newBuilder()
                                        .setName(user)
                                        .setPassword(user)
                                        .build(),
                                AuthenticateResponse.class)
                        .getToken());
        return client.with(login);
    }

    private static String value(ApiClient client, String key, long revision) {
        RangeResponse found = client.call(
                EtcdMethods.KV_RANGE,
                RangeRequest.newBuilder()
                        .setKey(text(key))
                        .setRevision(revision)
                        .build(),
                RangeResponse.class);
        return found.getKvsCount() == 0 ? null : found.getKvs(0).getValue().toStringUtf8();
    }

    private static PutRequest put(String key, String value, long lease) {
        return PutRequest.newBuilder()
                .setKey(text(key))
                .setValue(text(value))
                .setLease(lease)
                .build();
    }

    private static AuthUserGrantRoleRequest grant(String user, String role) {
        return AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role).build();
    }

    private static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private static void call(ApiClient client, EtcdMethods method, Message request) {
        client.call(method, request, method.response().getClass());
    }
}
