package dev.quoin.tests.security.auth;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.auth.Permission;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthEnableRequest;
import dev.quoin.protocol.rpc.AuthRoleAddRequest;
import dev.quoin.protocol.rpc.AuthRoleGrantPermissionRequest;
import dev.quoin.protocol.rpc.AuthUserAddRequest;
import dev.quoin.protocol.rpc.AuthUserChangePasswordRequest;
import dev.quoin.protocol.rpc.AuthUserGrantRoleRequest;
import dev.quoin.protocol.rpc.AuthenticateRequest;
import dev.quoin.protocol.rpc.AuthenticateResponse;
import dev.quoin.testkit.auth.Authority;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Handshake;
import dev.quoin.tests.harness.Ports;
import io.grpc.Metadata;
import java.time.Duration;

/**
 * The test users: root, alice, bob and carol. alice has a role that grants access to one key, and bob and carol have no
 * roles. Each password is the first letter of the user's name.
 */
record Users(Ports ports, Authority authority) {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private ApiClient client() {
        return authority == null
                ? new ApiClient(ports, TIMEOUT)
                : new ApiClient(
                        ports,
                        TIMEOUT,
                        Handshake.grpc(authority.certificate("somebody").issue(), authority));
    }

    void make() {
        make("writer");
    }

    /** Like {@link #make()}, with a given name for the role. */
    void make(String role) {
        try (ApiClient client = client()) {
            for (String user : new String[] {"root", "alice", "bob", "carol"}) {
                call(
                        client,
                        EtcdMethods.AUTH_USER_ADD,
                        AuthUserAddRequest.newBuilder()
                                .setName(user)
                                .setPassword(user.substring(0, 1))
                                .build());
            }
            call(
                    client,
                    EtcdMethods.AUTH_ROLE_ADD,
                    AuthRoleAddRequest.newBuilder().setName(role).build());
            Permission permission = Permission.newBuilder()
                    .setPermType(Permission.Type.READWRITE)
                    .setKey(ByteString.copyFromUtf8(Putters.KEY))
                    .build();
            call(
                    client,
                    EtcdMethods.AUTH_ROLE_GRANT_PERMISSION,
                    AuthRoleGrantPermissionRequest.newBuilder()
                            .setName(role)
                            .setPerm(permission)
                            .build());
            call(client, EtcdMethods.AUTH_USER_GRANT_ROLE, grant("alice", role));
            call(client, EtcdMethods.AUTH_USER_GRANT_ROLE, grant("root", "root"));
            call(client, EtcdMethods.AUTH_ENABLE, AuthEnableRequest.getDefaultInstance());
        }
    }

    private static Message grant(String user, String role) {
        return AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role).build();
    }

    private static void call(ApiClient client, EtcdMethods method, Message request) {
        client.call(method, request, method.response().getClass());
    }

    String token(String user, String password) {
        try (ApiClient client = client()) {
            AuthenticateRequest request = AuthenticateRequest.newBuilder()
                    .setName(user)
                    .setPassword(password)
                    .build();
            return client.call(EtcdMethods.AUTHENTICATE, request, AuthenticateResponse.class)
                    .getToken();
        }
    }

    /** Returns a token of carol's that was invalidated by a password change. */
    String invalidatedToken() {
        String ended = token("carol", "c");
        Metadata root = new Metadata();
        root.put(TOKEN, token("root", "r"));
        try (ApiClient client = client()) {
            call(
                    client.with(root),
                    EtcdMethods.AUTH_USER_CHANGE_PASSWORD,
                    AuthUserChangePasswordRequest.newBuilder()
                            .setName("carol")
                            .setPassword("C")
                            .build());
        }
        return ended;
    }
}
