package dev.quoin.core.rpc;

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

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.quoin.api.transport.Call;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.core.auth.password.Passwords;
import dev.quoin.core.auth.rules.Rules;
import dev.quoin.core.caller.Caller;
import dev.quoin.core.memory.HeapLimit;
import dev.quoin.core.propose.Proposal;
import dev.quoin.core.propose.Proposer;
import dev.quoin.core.propose.Waiter;
import dev.quoin.core.response.CallQueue;
import dev.quoin.core.response.CallResponses;
import dev.quoin.core.response.Decoding;
import dev.quoin.core.response.RequestException;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthRoleAddRequest;
import dev.quoin.protocol.rpc.AuthRoleGrantPermissionRequest;
import dev.quoin.protocol.rpc.AuthUserAddRequest;
import dev.quoin.protocol.rpc.AuthUserChangePasswordRequest;
import dev.quoin.protocol.rpc.AuthUserGrantRoleRequest;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The Auth service. Every request goes through the log, including reads. Passwords are hashed before they are proposed,
 * so the log contains only hashes.
 */
public final class AuthService {
    /**
     * Applying a change copies the user or role several times: to parse it, to encode it, to store it and to index it.
     */
    private static final int COPIES = 4;
    /** An upper bound on the heap that a request adds, apart from its names and keys. */
    private static final int ENTRY_BYTES = 128;
    /** A name is a key in the backend, so applying a longer name would make every member exit. */
    private static final int MAX_NAME_BYTES = 65_535;
    /** A bcrypt hash has 80 characters in base64. Deleting a role rewrites the hashes of all its users at once. */
    private static final int MAX_HASH_CHARS = 256;

    private final Proposer proposer;
    private final Passwords passwords;
    private final CallQueue hashes;
    private final LoginHandler logIns;
    private final Supplier<Rules> rules;
    /** The heap that is reserved for additions that have been proposed but not applied. */
    private final AtomicLong reserved = new AtomicLong();

    private final HeapLimit.Resource memory;

    /** Creates the service. */
    public AuthService(
            Proposer proposer,
            Passwords passwords,
            LoginHandler logIns,
            Supplier<Rules> rules,
            HeapLimit heap,
            CallQueue.Limits limits) {
        this.hashes = new CallQueue(limits, passwords.threads(), passwords::offer);
        this.rules = rules;
        this.memory = heap.register("users and roles", () -> rules.get().heapBytes() + reserved.get());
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
        passedOn(methods, EtcdMethods.AUTH_USER_REVOKE_ROLE, AUTH_USER_REVOKE_ROLE_FIELD_NUMBER);
        passedOn(methods, EtcdMethods.AUTH_ROLE_GET, AUTH_ROLE_GET_FIELD_NUMBER);
        passedOn(methods, EtcdMethods.AUTH_ROLE_LIST, AUTH_ROLE_LIST_FIELD_NUMBER);
        passedOn(methods, EtcdMethods.AUTH_ROLE_DELETE, AUTH_ROLE_DELETE_FIELD_NUMBER);
        passedOn(methods, EtcdMethods.AUTH_ROLE_REVOKE_PERMISSION, AUTH_ROLE_REVOKE_PERMISSION_FIELD_NUMBER);
        methods.unary(EtcdMethods.AUTH_ROLE_ADD, this::addRole);
        methods.unary(EtcdMethods.AUTH_USER_GRANT_ROLE, this::grantRole);
        methods.unary(EtcdMethods.AUTH_ROLE_GRANT_PERMISSION, this::grantPermission);
        methods.unary(EtcdMethods.AUTH_USER_ADD, this::addUser);
        methods.unary(EtcdMethods.AUTH_USER_CHANGE_PASSWORD, this::changePassword);
        methods.unary(EtcdMethods.AUTHENTICATE, (call, caller, request) -> logIns.logIn(call, request));
    }

    /** Registers a method whose request is proposed unchanged. */
    private void passedOn(ApiMethods methods, EtcdMethods method, int operation) {
        methods.unary(
                method,
                (call, caller, request) -> proposer.propose(Proposal.of(caller, operation, request), Waiter.of(call)));
    }

    private void addRole(Call call, Caller caller, ByteBuffer message) {
        checkName(Decoding.parse(() -> AuthRoleAddRequest.parseFrom(message.duplicate()))
                .getNameBytes());
        add(call, caller, AUTH_ROLE_ADD_FIELD_NUMBER, message, 0);
    }

    private static void checkName(ByteString name) {
        if (name.size() > MAX_NAME_BYTES) {
            throw new RequestException(
                    EtcdError.REQUEST_TOO_LARGE,
                    EtcdError.REQUEST_TOO_LARGE.text() + ": the name has " + name.size() + " bytes; the limit is "
                            + MAX_NAME_BYTES);
        }
    }

    private void grantRole(Call call, Caller caller, ByteBuffer message) {
        String user = Decoding.parse(() -> AuthUserGrantRoleRequest.parseFrom(message.duplicate()))
                .getUser();
        add(
                call,
                caller,
                AUTH_USER_GRANT_ROLE_FIELD_NUMBER,
                message,
                rules.get().userBytes(user));
    }

    private void grantPermission(Call call, Caller caller, ByteBuffer message) {
        String role = Decoding.parse(() -> AuthRoleGrantPermissionRequest.parseFrom(message.duplicate()))
                .getName();
        add(
                call,
                caller,
                AUTH_ROLE_GRANT_PERMISSION_FIELD_NUMBER,
                message,
                rules.get().roleBytes(role));
    }

    /**
     * Proposes a request that adds to the users and roles, unless the heap has no space for it.
     *
     * @param changedBytes the heap size of the existing user or role that the request changes
     */
    private void add(Call call, Caller caller, int operation, ByteBuffer request, long changedBytes) {
        long bytes = COPIES * ((long) ENTRY_BYTES + request.remaining());
        String refusal = memory.refusal(bytes + COPIES * changedBytes);
        if (refusal != null) {
            call.fail(StatusCode.RESOURCE_EXHAUSTED, refusal);
            return;
        }
        reserved.addAndGet(bytes);
        proposer.propose(Proposal.of(caller, operation, request), Waiter.of(call, outcome -> {
            reserved.addAndGet(-bytes);
            CallResponses.send(call, outcome);
        }));
    }

    private void addUser(Call call, Caller caller, ByteBuffer message) {
        AuthUserAddRequest request = Decoding.parse(() -> AuthUserAddRequest.parseFrom(message));
        checkName(request.getNameBytes());
        AuthUserAddRequest bare =
                request.toBuilder().clearPassword().clearHashedPassword().build();
        Consumer<MessageLite> add =
                user -> add(call, caller, AUTH_USER_ADD_FIELD_NUMBER, ByteBuffer.wrap(user.toByteArray()), 0);
        if (request.getOptions().getNoPassword()) {
            add.accept(bare);
        } else {
            hash(
                    call,
                    request.getPassword(),
                    bare,
                    hash -> add.accept(bare.toBuilder().setHashedPassword(hash).build()));
        }
    }

    /** Changes a password. A request without a password may supply a hash instead. */
    private void changePassword(Call call, Caller caller, ByteBuffer message) {
        AuthUserChangePasswordRequest request = Decoding.parse(() -> AuthUserChangePasswordRequest.parseFrom(message));
        checkName(request.getNameBytes());
        if (!request.getPassword().isEmpty()) {
            AuthUserChangePasswordRequest bare = AuthUserChangePasswordRequest.newBuilder()
                    .setName(request.getName())
                    .build();
            hash(
                    call,
                    request.getPassword(),
                    bare,
                    hash -> propose(
                            call,
                            caller,
                            AUTH_USER_CHANGE_PASSWORD_FIELD_NUMBER,
                            bare.toBuilder().setHashedPassword(hash).build()));
        } else if (request.getHashedPassword().length() > MAX_HASH_CHARS) {
            throw new RequestException(
                    EtcdError.REQUEST_TOO_LARGE,
                    EtcdError.REQUEST_TOO_LARGE.text() + ": the hashed password has more than " + MAX_HASH_CHARS
                            + " characters");
        } else if (isBase64(request.getHashedPassword())) {
            propose(call, caller, AUTH_USER_CHANGE_PASSWORD_FIELD_NUMBER, request);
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

    private void hash(Call call, String password, MessageLite kept, Consumer<String> hashed) {
        if (Passwords.isTooLong(password)) {
            call.fail(StatusCode.UNKNOWN, "bcrypt: password length exceeds 72 bytes");
            return;
        }
        hashes.submit(
                call,
                2L * kept.getSerializedSize(),
                () -> hashed.accept(Base64.getEncoder().encodeToString(passwords.hash(password))));
    }

    private void propose(Call call, Caller caller, int operation, MessageLite request) {
        ByteBuffer encoded = ByteBuffer.wrap(request.toByteArray());
        proposer.propose(Proposal.of(caller, operation, encoded), Waiter.of(call));
    }
}
