package dev.quoin.embedded;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import dev.quoin.api.transport.ApiHandler;
import dev.quoin.protocol.auth.Permission;
import dev.quoin.protocol.auth.UserAddOptions;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthEnableRequest;
import dev.quoin.protocol.rpc.AuthRoleAddRequest;
import dev.quoin.protocol.rpc.AuthRoleGrantPermissionRequest;
import dev.quoin.protocol.rpc.AuthStatusRequest;
import dev.quoin.protocol.rpc.AuthStatusResponse;
import dev.quoin.protocol.rpc.AuthUserAddRequest;
import dev.quoin.protocol.rpc.AuthUserGrantRoleRequest;
import java.util.Map;

/**
 * Enables authentication in a new cluster. Creates {@code root} and the configured users, who can read and write all
 * keys.
 */
final class Users {
    private static final String ROOT = "root";
    private static final String ALL_KEYS = "all-keys";
    /** A range with this key as both start and end covers all keys. */
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private final LocalCalls calls;

    private Users(LocalCalls calls) {
        this.calls = calls;
    }

    /**
     * Creates the users and enables authentication. Does nothing if authentication is already enabled.
     *
     * @param passwords the passwords by user name; a password is empty if the user authenticates with a certificate or
     *     with a token that a plugin verifies
     */
    static void create(ApiHandler api, Map<String, String> passwords) {
        try (LocalCalls calls = new LocalCalls(api)) {
            Users users = new Users(calls);
            if (!users.areOn()) {
                users.create(passwords);
            }
        }
    }

    private boolean areOn() {
        byte[] answer = calls.ask(
                EtcdMethods.AUTH_STATUS, AuthStatusRequest.getDefaultInstance().toByteArray());
        try {
            return AuthStatusResponse.parseFrom(answer).getEnabled();
        } catch (InvalidProtocolBufferException e) {
            throw new QuoinException("cannot parse the node's response", e);
        }
    }

    private void create(Map<String, String> passwords) {
        add(ROOT, passwords.getOrDefault(ROOT, ""), ROOT);
        ensure(
                EtcdMethods.AUTH_ROLE_ADD,
                AuthRoleAddRequest.newBuilder().setName(ALL_KEYS).build());
        Permission all = Permission.newBuilder()
                .setPermType(Permission.Type.READWRITE)
                .setKey(ZERO)
                .setRangeEnd(ZERO)
                .build();
        ensure(
                EtcdMethods.AUTH_ROLE_GRANT_PERMISSION,
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName(ALL_KEYS)
                        .setPerm(all)
                        .build());
        passwords.forEach((name, password) -> {
            if (!name.equals(ROOT)) {
                add(name, password, ALL_KEYS);
            }
        });
        ensure(EtcdMethods.AUTH_ENABLE, AuthEnableRequest.getDefaultInstance());
    }

    private void add(String name, String password, String role) {
        UserAddOptions options =
                UserAddOptions.newBuilder().setNoPassword(password.isEmpty()).build();
        ensure(
                EtcdMethods.AUTH_USER_ADD,
                AuthUserAddRequest.newBuilder()
                        .setName(name)
                        .setPassword(password)
                        .setOptions(options)
                        .build());
        ensure(
                EtcdMethods.AUTH_USER_GRANT_ROLE,
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser(name)
                        .setRole(role)
                        .build());
    }

    /** Sends a request and ignores "already exists", because an interrupted start may have done part of the setup. */
    private void ensure(EtcdMethods method, MessageLite request) {
        try {
            calls.ask(method, request.toByteArray());
        } catch (QuoinException e) {
            if (!String.valueOf(e.getMessage()).contains("already exists")) {
                throw e;
            }
        }
    }
}
