package dev.quoin.core.auth.change;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.core.auth.rules.Access;
import dev.quoin.core.auth.state.LiveRules;
import dev.quoin.core.auth.token.Tokens;
import dev.quoin.core.caller.Caller;
import dev.quoin.core.response.RequestException;
import dev.quoin.core.store.StoreTxn;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.internal.InternalAuthenticateRequest;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.rpc.AuthRoleAddRequest;
import dev.quoin.protocol.rpc.AuthRoleDeleteRequest;
import dev.quoin.protocol.rpc.AuthRoleGetRequest;
import dev.quoin.protocol.rpc.AuthRoleGrantPermissionRequest;
import dev.quoin.protocol.rpc.AuthRoleRevokePermissionRequest;
import dev.quoin.protocol.rpc.AuthUserAddRequest;
import dev.quoin.protocol.rpc.AuthUserChangePasswordRequest;
import dev.quoin.protocol.rpc.AuthUserDeleteRequest;
import dev.quoin.protocol.rpc.AuthUserGetRequest;
import dev.quoin.protocol.rpc.AuthUserGrantRoleRequest;
import dev.quoin.protocol.rpc.AuthUserRevokeRoleRequest;
import dev.quoin.protocol.rpc.ResponseHeader;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the log entries of the Auth service. Most require an administrator. Used by the apply thread. */
public final class AuthOperations {
    private static final Logger LOG = LoggerFactory.getLogger(AuthOperations.class);

    private final LiveRules rules;
    private final LongFunction<ResponseHeader> headers;
    private final AuthSwitch authSwitch;
    private final Users users;
    private final Roles roles;

    /**
     * Creates the operations.
     *
     * @param sessions receives the session of each external login
     * @param headers creates the response header for a store revision
     */
    public AuthOperations(
            LiveRules rules, Tokens tokens, Consumer<String> sessions, LongFunction<ResponseHeader> headers) {
        this.rules = rules;
        this.headers = headers;
        this.authSwitch = new AuthSwitch(rules, tokens);
        this.users = new Users(rules, tokens, sessions);
        this.roles = new Roles(rules);
    }

    /**
     * Returns true if a field of {@code InternalRaftRequest} is an Auth operation. Avoids protobuf's descriptors:
     * building them takes 100 ms, which would stall all writes at the first login.
     */
    public static boolean isAuthOperation(int operation) {
        return switch (operation) {
            case InternalRaftRequest.AUTH_ENABLE_FIELD_NUMBER,
                    InternalRaftRequest.AUTH_DISABLE_FIELD_NUMBER,
                    InternalRaftRequest.AUTH_STATUS_FIELD_NUMBER,
                    InternalRaftRequest.AUTHENTICATE_FIELD_NUMBER,
                    InternalRaftRequest.AUTH_USER_ADD_FIELD_NUMBER,
                    InternalRaftRequest.AUTH_USER_DELETE_FIELD_NUMBER,
                    InternalRaftRequest.AUTH_USER_CHANGE_PASSWORD_FIELD_NUMBER,
                    InternalRaftRequest.AUTH_USER_GRANT_ROLE_FIELD_NUMBER,
                    InternalRaftRequest.AUTH_USER_REVOKE_ROLE_FIELD_NUMBER,
                    InternalRaftRequest.AUTH_USER_GET_FIELD_NUMBER,
                    InternalRaftRequest.AUTH_USER_LIST_FIELD_NUMBER,
                    InternalRaftRequest.AUTH_ROLE_ADD_FIELD_NUMBER,
                    InternalRaftRequest.AUTH_ROLE_DELETE_FIELD_NUMBER,
                    InternalRaftRequest.AUTH_ROLE_GRANT_PERMISSION_FIELD_NUMBER,
                    InternalRaftRequest.AUTH_ROLE_REVOKE_PERMISSION_FIELD_NUMBER,
                    InternalRaftRequest.AUTH_ROLE_GET_FIELD_NUMBER,
                    InternalRaftRequest.AUTH_ROLE_LIST_FIELD_NUMBER -> true;
            default -> false;
        };
    }

    /**
     * Applies an operation.
     *
     * @param caller the user who requested it
     * @param index the log index of the entry
     * @return the encoded response
     * @throws RequestException if the operation fails; the state is then unchanged
     */
    public byte[] run(StoreTxn txn, int operation, ByteBuffer request, Caller caller, long index) {
        try {
            return decodeAndRun(txn, operation, request, caller, index);
        } catch (InvalidProtocolBufferException e) {
            // Earlier versions proposed these requests without decoding them, so a log may contain a malformed one.
            // Every member must skip it, or none could ever start again.
            LOG.atWarn()
                    .addKeyValue("index", index)
                    .addKeyValue("error", e.getMessage())
                    .log("skipping an auth request that cannot be decoded; etcd 3.5 and 3.6 accept names that are not"
                            + " UTF-8, so compare the auth status of all members if one runs etcd");
            throw new RequestException(EtcdError.INVALID_AUTH_MGMT);
        }
    }

    private byte[] decodeAndRun(StoreTxn txn, int operation, ByteBuffer request, Caller caller, long index)
            throws InvalidProtocolBufferException {
        Access access = new Access(rules.now(), caller);
        if (needsAdmin(operation)) {
            access.requireAdmin();
        }
        ResponseHeader header = headers.apply(txn.revision());
        return switch (operation) {
            case InternalRaftRequest.AUTH_ENABLE_FIELD_NUMBER -> authSwitch.enable(txn, header);
            case InternalRaftRequest.AUTH_DISABLE_FIELD_NUMBER -> authSwitch.disable(txn, header);
            case InternalRaftRequest.AUTH_STATUS_FIELD_NUMBER -> authSwitch.status(header);
            case InternalRaftRequest.AUTHENTICATE_FIELD_NUMBER ->
                users.authenticate(txn, InternalAuthenticateRequest.parseFrom(request), index, header);
            case InternalRaftRequest.AUTH_USER_ADD_FIELD_NUMBER ->
                users.add(txn, AuthUserAddRequest.parseFrom(request), header);
            case InternalRaftRequest.AUTH_USER_DELETE_FIELD_NUMBER ->
                users.delete(txn, AuthUserDeleteRequest.parseFrom(request), header);
            case InternalRaftRequest.AUTH_USER_CHANGE_PASSWORD_FIELD_NUMBER ->
                users.changePassword(txn, AuthUserChangePasswordRequest.parseFrom(request), header);
            case InternalRaftRequest.AUTH_USER_GRANT_ROLE_FIELD_NUMBER ->
                users.grantRole(txn, AuthUserGrantRoleRequest.parseFrom(request), header);
            case InternalRaftRequest.AUTH_USER_REVOKE_ROLE_FIELD_NUMBER ->
                users.revokeRole(txn, AuthUserRevokeRoleRequest.parseFrom(request), header);
            case InternalRaftRequest.AUTH_USER_GET_FIELD_NUMBER ->
                users.get(txn, AuthUserGetRequest.parseFrom(request), access, header);
            case InternalRaftRequest.AUTH_USER_LIST_FIELD_NUMBER -> users.list(txn, header);
            case InternalRaftRequest.AUTH_ROLE_ADD_FIELD_NUMBER ->
                roles.add(txn, AuthRoleAddRequest.parseFrom(request), header);
            case InternalRaftRequest.AUTH_ROLE_DELETE_FIELD_NUMBER ->
                roles.delete(txn, AuthRoleDeleteRequest.parseFrom(request), header);
            case InternalRaftRequest.AUTH_ROLE_GRANT_PERMISSION_FIELD_NUMBER ->
                roles.grantPermission(txn, AuthRoleGrantPermissionRequest.parseFrom(request), header);
            case InternalRaftRequest.AUTH_ROLE_REVOKE_PERMISSION_FIELD_NUMBER ->
                roles.revokePermission(txn, AuthRoleRevokePermissionRequest.parseFrom(request), header);
            case InternalRaftRequest.AUTH_ROLE_GET_FIELD_NUMBER ->
                roles.get(txn, AuthRoleGetRequest.parseFrom(request), access, header);
            case InternalRaftRequest.AUTH_ROLE_LIST_FIELD_NUMBER -> roles.list(txn, header);
            default -> throw new IllegalArgumentException("not an operation of the Auth service: field " + operation);
        };
    }

    private static boolean needsAdmin(int operation) {
        return switch (operation) {
            case InternalRaftRequest.AUTH_STATUS_FIELD_NUMBER,
                    InternalRaftRequest.AUTHENTICATE_FIELD_NUMBER,
                    InternalRaftRequest.AUTH_USER_GET_FIELD_NUMBER,
                    InternalRaftRequest.AUTH_ROLE_GET_FIELD_NUMBER -> false;
            default -> true;
        };
    }
}
