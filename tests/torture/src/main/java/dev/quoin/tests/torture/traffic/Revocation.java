package dev.quoin.tests.torture.traffic;

import com.google.protobuf.Message;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthRoleDeleteRequest;
import dev.quoin.protocol.rpc.AuthRoleRevokePermissionRequest;
import dev.quoin.protocol.rpc.AuthUserChangePasswordRequest;
import dev.quoin.protocol.rpc.AuthUserDeleteRequest;
import dev.quoin.protocol.rpc.AuthUserRevokeRoleRequest;
import java.util.List;

/**
 * A repeatable request that ends the access of a user, whose only role has the user's name.
 *
 * @param alreadyDone the errors that mean that an earlier attempt has taken effect
 */
record Revocation(EtcdMethods method, Message request, List<EtcdError> alreadyDone) {
    static Revocation ofPassword(String user, String newPassword) {
        return new Revocation(
                EtcdMethods.AUTH_USER_CHANGE_PASSWORD,
                AuthUserChangePasswordRequest.newBuilder()
                        .setName(user)
                        .setPassword(newPassword)
                        .build(),
                List.of());
    }

    static Revocation ofUser(String user) {
        return new Revocation(
                EtcdMethods.AUTH_USER_DELETE,
                AuthUserDeleteRequest.newBuilder().setName(user).build(),
                List.of(EtcdError.USER_NOT_FOUND));
    }

    static Revocation ofRole(String user) {
        return new Revocation(
                EtcdMethods.AUTH_ROLE_DELETE,
                AuthRoleDeleteRequest.newBuilder().setRole(user).build(),
                List.of(EtcdError.ROLE_NOT_FOUND));
    }

    static Revocation ofGrant(String user) {
        return new Revocation(
                EtcdMethods.AUTH_USER_REVOKE_ROLE,
                AuthUserRevokeRoleRequest.newBuilder()
                        .setName(user)
                        .setRole(user)
                        .build(),
                List.of(EtcdError.ROLE_NOT_GRANTED));
    }

    static Revocation ofPermission(String user, String key) {
        return new Revocation(
                EtcdMethods.AUTH_ROLE_REVOKE_PERMISSION,
                AuthRoleRevokePermissionRequest.newBuilder()
                        .setRole(user)
                        .setKey(Requests.bytes(key))
                        .build(),
                List.of(EtcdError.PERMISSION_NOT_GRANTED));
    }

    /** Sends the request once. If this method returns, the access has ended. */
    void send(Session session) {
        try {
            session.call(
                    method,
                    request,
                    Message.class,
                    alreadyDone.stream().map(EtcdError::text).toArray(String[]::new));
        } catch (CallFailed e) {
            if (alreadyDone.stream().noneMatch(e::is)) {
                throw e;
            }
        }
    }
}
