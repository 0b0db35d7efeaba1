package dev.quoin.core.server;

import static dev.quoin.protocol.internal.InternalRaftRequest.AUTH_DISABLE_FIELD_NUMBER;
import static dev.quoin.protocol.internal.InternalRaftRequest.AUTH_ENABLE_FIELD_NUMBER;
import static dev.quoin.protocol.internal.InternalRaftRequest.AUTH_ROLE_ADD_FIELD_NUMBER;
import static dev.quoin.protocol.internal.InternalRaftRequest.AUTH_ROLE_DELETE_FIELD_NUMBER;
import static dev.quoin.protocol.internal.InternalRaftRequest.AUTH_ROLE_GET_FIELD_NUMBER;
import static dev.quoin.protocol.internal.InternalRaftRequest.AUTH_ROLE_GRANT_PERMISSION_FIELD_NUMBER;
import static dev.quoin.protocol.internal.InternalRaftRequest.AUTH_ROLE_LIST_FIELD_NUMBER;
import static dev.quoin.protocol.internal.InternalRaftRequest.AUTH_ROLE_REVOKE_PERMISSION_FIELD_NUMBER;
import static dev.quoin.protocol.internal.InternalRaftRequest.AUTH_STATUS_FIELD_NUMBER;
import static dev.quoin.protocol.internal.InternalRaftRequest.AUTH_USER_ADD_FIELD_NUMBER;
import static dev.quoin.protocol.internal.InternalRaftRequest.AUTH_USER_CHANGE_PASSWORD_FIELD_NUMBER;
import static dev.quoin.protocol.internal.InternalRaftRequest.AUTH_USER_DELETE_FIELD_NUMBER;
import static dev.quoin.protocol.internal.InternalRaftRequest.AUTH_USER_GET_FIELD_NUMBER;
import static dev.quoin.protocol.internal.InternalRaftRequest.AUTH_USER_GRANT_ROLE_FIELD_NUMBER;
import static dev.quoin.protocol.internal.InternalRaftRequest.AUTH_USER_LIST_FIELD_NUMBER;
import static dev.quoin.protocol.internal.InternalRaftRequest.AUTH_USER_REVOKE_ROLE_FIELD_NUMBER;

import com.google.protobuf.MessageLite;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.answer.CallResponses;
import dev.quoin.core.answer.Decoding;
import dev.quoin.core.auth.password.Passwords;
import dev.quoin.core.caller.Caller;
import dev.quoin.core.propose.Proposal;
import dev.quoin.core.propose.Proposer;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthUserAddRequest;
import dev.quoin.protocol.rpc.AuthUserChangePasswordRequest;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.function.Function;

/**
 * The Auth service. Every request goes through the log, including reads. Passwords are hashed before they are proposed,
 * so the log contains only hashes.
 */
public final class AuthService {
    private final Proposer proposer;
    private final Passwords passwords;
    private final LoginHandler logIns;

    /** Creates the service. */
    public AuthService(Proposer proposer, Passwords passwords, LoginHandler logIns) {
        this.proposer = proposer;
        this.passwords = passwords;
        this.logIns = logIns;
    }

    /** Registers the service's methods. */
    public void register(ApiMethods methods) {
        passedOn(methods, EtcdMethods.AUTH_ENABLE, AUTH_ENABLE_FIELD_NUMBER);
        passedOn(methods, EtcdMethods.AUTH_DISABLE, AUTH_DISABLE_FIELD_NUMBER);
        passedOn(methods, EtcdMethods.AUTH_STATUS, AUTH_STATUS_FIELD_NUMBER);
        passedOn(methods, EtcdMethods.AUTH_USER_GET, AUTH_USER_GET_FIELD_NUMBER);
        passedOn(methods, EtcdMethods.AUTH_USER_LIST, AUTH_USER_LIST_FIELD_NUMBER);
        passedOn(methods, EtcdMethods.AUTH_USER_DELETE, AUTH_USER_DELETE_FIELD_NUMBER);
        passedOn(methods, EtcdMethods.AUTH_USER_GRANT_ROLE, AUTH_USER_GRANT_ROLE_FIELD_NUMBER);
        passedOn(methods, EtcdMethods.AUTH_USER_REVOKE_ROLE, AUTH_USER_REVOKE_ROLE_FIELD_NUMBER);
        passedOn(methods, EtcdMethods.AUTH_ROLE_ADD, AUTH_ROLE_ADD_FIELD_NUMBER);
        passedOn(methods, EtcdMethods.AUTH_ROLE_GET, AUTH_ROLE_GET_FIELD_NUMBER);
        passedOn(methods, EtcdMethods.AUTH_ROLE_LIST, AUTH_ROLE_LIST_FIELD_NUMBER);
        passedOn(methods, EtcdMethods.AUTH_ROLE_DELETE, AUTH_ROLE_DELETE_FIELD_NUMBER);
        passedOn(methods, EtcdMethods.AUTH_ROLE_GRANT_PERMISSION, AUTH_ROLE_GRANT_PERMISSION_FIELD_NUMBER);
        passedOn(methods, EtcdMethods.AUTH_ROLE_REVOKE_PERMISSION, AUTH_ROLE_REVOKE_PERMISSION_FIELD_NUMBER);
        methods.unary(EtcdMethods.AUTH_USER_ADD, this::addUser);
        methods.unary(EtcdMethods.AUTH_USER_CHANGE_PASSWORD, this::changePassword);
        methods.unary(EtcdMethods.AUTHENTICATE, (call, caller, request) -> logIns.logIn(call, request));
    }

    private void passedOn(ApiMethods methods, EtcdMethods method, int operation) {
        methods.unary(
                method,
                (call, caller, request) -> proposer.propose(
                        Proposal.of(caller, operation, request), outcome -> CallResponses.send(call, outcome)));
    }

    private void addUser(Call call, Caller caller, ByteBuffer message) {
        AuthUserAddRequest request = Decoding.parse(() -> AuthUserAddRequest.parseFrom(message));
        AuthUserAddRequest bare = request.toBuilder().clearPassword().build();
        if (request.getOptions().getNoPassword()) {
            propose(call, caller, AUTH_USER_ADD_FIELD_NUMBER, bare);
        } else {
            hash(
                    call,
                    caller,
                    request.getPassword(),
                    AUTH_USER_ADD_FIELD_NUMBER,
                    hash -> bare.toBuilder().setHashedPassword(hash).build());
        }
    }

    /** Changes a password. A request without a password may supply a hash instead. */
    private void changePassword(Call call, Caller caller, ByteBuffer message) {
        AuthUserChangePasswordRequest request = Decoding.parse(() -> AuthUserChangePasswordRequest.parseFrom(message));
        AuthUserChangePasswordRequest bare = request.toBuilder().clearPassword().build();
        if (!request.getPassword().isEmpty()) {
            hash(
                    call,
                    caller,
                    request.getPassword(),
                    AUTH_USER_CHANGE_PASSWORD_FIELD_NUMBER,
                    hash -> bare.toBuilder().setHashedPassword(hash).build());
        } else if (isBase64(request.getHashedPassword())) {
            propose(call, caller, AUTH_USER_CHANGE_PASSWORD_FIELD_NUMBER, bare);
        } else {
            call.fail(StatusCode.UNKNOWN, LoginHandler.NO_PASSWORD_USER);
        }
    }

    private static boolean isBase64(String text) {
        try {
            Base64.getDecoder().decode(text);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private void hash(Call call, Caller caller, String password, int operation, Function<String, MessageLite> request) {
        if (Passwords.isTooLong(password)) {
            call.fail(StatusCode.UNKNOWN, "bcrypt: password length exceeds 72 bytes");
            return;
        }
        boolean accepted = passwords.hash(
                password,
                () -> !call.isCancelled(),
                hash -> propose(
                        call,
                        caller,
                        operation,
                        request.apply(Base64.getEncoder().encodeToString(hash))));
        if (!accepted) {
            CallResponses.fail(call, EtcdError.REQUEST_TOO_MANY_REQUESTS);
        }
    }

    private void propose(Call call, Caller caller, int operation, MessageLite request) {
        ByteBuffer encoded = ByteBuffer.wrap(request.toByteArray());
        proposer.propose(Proposal.of(caller, operation, encoded), outcome -> CallResponses.send(call, outcome));
    }
}
