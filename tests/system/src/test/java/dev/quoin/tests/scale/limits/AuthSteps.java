package dev.quoin.tests.scale.limits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.protocol.auth.Permission;
import dev.quoin.protocol.auth.UserAddOptions;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthDisableResponse;
import dev.quoin.protocol.rpc.AuthEnableResponse;
import dev.quoin.protocol.rpc.AuthRoleAddRequest;
import dev.quoin.protocol.rpc.AuthRoleDeleteRequest;
import dev.quoin.protocol.rpc.AuthRoleGetRequest;
import dev.quoin.protocol.rpc.AuthRoleGetResponse;
import dev.quoin.protocol.rpc.AuthRoleGrantPermissionRequest;
import dev.quoin.protocol.rpc.AuthRoleListResponse;
import dev.quoin.protocol.rpc.AuthRoleRevokePermissionRequest;
import dev.quoin.protocol.rpc.AuthStatusResponse;
import dev.quoin.protocol.rpc.AuthUserAddRequest;
import dev.quoin.protocol.rpc.AuthUserChangePasswordRequest;
import dev.quoin.protocol.rpc.AuthUserDeleteRequest;
import dev.quoin.protocol.rpc.AuthUserGetRequest;
import dev.quoin.protocol.rpc.AuthUserGetResponse;
import dev.quoin.protocol.rpc.AuthUserGrantRoleRequest;
import dev.quoin.protocol.rpc.AuthUserListResponse;
import dev.quoin.protocol.rpc.AuthUserRevokeRoleRequest;
import dev.quoin.protocol.rpc.AuthenticateRequest;
import dev.quoin.protocol.rpc.AuthenticateResponse;
import dev.quoin.protocol.rpc.RangeRequest;
import io.grpc.Status;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** The steps for the Auth service. All users share one role that has 100 permissions. */
record AuthSteps(MeasuredMember member, Scale scale) {
    private static final String ROLE = "shared";
    private static final String ROOT = "root";
    private static final String PASSWORD = "password";
    private static final int PERMISSIONS = 100;

    /** Adds the role and the users that are missing. */
    String fill() {
        Calls calls = member.calls();
        Set<String> present = Set.copyOf(calls.call(EtcdMethods.AUTH_USER_LIST, AuthUserListResponse.class)
                .getUsersList());
        List<String> missing = IntStream.range(0, scale.users())
                .mapToObj(i -> "user" + i)
                .filter(name -> !present.contains(name))
                .toList();
        if (!calls.call(EtcdMethods.AUTH_ROLE_LIST, AuthRoleListResponse.class)
                .getRolesList()
                .contains(ROLE)) {
            calls.call(
                    EtcdMethods.AUTH_ROLE_ADD,
                    AuthRoleAddRequest.newBuilder().setName(ROLE).build());
        }
        calls.callAll(EtcdMethods.AUTH_USER_ADD, missing.size(), 64, i -> user(missing.get(i)));
        calls.callAll(EtcdMethods.AUTH_USER_GRANT_ROLE, missing.size(), 64, i -> grantRole(missing.get(i), ROLE));
        calls.callAll(EtcdMethods.AUTH_ROLE_GRANT_PERMISSION, PERMISSIONS, 1, i -> grantRead(ROLE, 2 * i));
        return missing.size() + " users added";
    }

    static AuthUserAddRequest user(String name) {
        return AuthUserAddRequest.newBuilder()
                .setName(name)
                .setOptions(UserAddOptions.newBuilder().setNoPassword(true))
                .build();
    }

    /** Lists and changes users and roles, and checks a user's permissions while authentication is enabled. */
    String manage() {
        Calls calls = member.calls();
        assertThat(calls.call(EtcdMethods.AUTH_USER_LIST, AuthUserListResponse.class)
                        .getUsersCount())
                .isEqualTo(scale.users());
        assertThat(calls.call(
                                EtcdMethods.AUTH_ROLE_GET,
                                AuthRoleGetRequest.newBuilder().setRole(ROLE).build(),
                                AuthRoleGetResponse.class)
                        .getPermCount())
                .isEqualTo(PERMISSIONS);
        for (String name : List.of(ROOT, "reader")) {
            calls.call(
                    EtcdMethods.AUTH_USER_ADD,
                    AuthUserAddRequest.newBuilder()
                            .setName(name)
                            .setPassword("old")
                            .build());
            calls.call(
                    EtcdMethods.AUTH_USER_CHANGE_PASSWORD,
                    AuthUserChangePasswordRequest.newBuilder()
                            .setName(name)
                            .setPassword(PASSWORD)
                            .build());
            calls.call(
                    EtcdMethods.AUTH_ROLE_ADD,
                    AuthRoleAddRequest.newBuilder().setName(name).build());
            calls.call(EtcdMethods.AUTH_USER_GRANT_ROLE, grantRole(name, name));
        }
        calls.call(EtcdMethods.AUTH_USER_GRANT_ROLE, grantRole("reader", ROLE));
        calls.call(EtcdMethods.AUTH_ENABLE, AuthEnableResponse.class);
        Calls root = logIn(ROOT);
        try {
            checkPermissions(root);
        } finally {
            root.call(EtcdMethods.AUTH_DISABLE, AuthDisableResponse.class);
            for (String name : List.of(ROOT, "reader")) {
                calls.call(
                        EtcdMethods.AUTH_ROLE_DELETE,
                        AuthRoleDeleteRequest.newBuilder().setRole(name).build());
                calls.call(
                        EtcdMethods.AUTH_USER_DELETE,
                        AuthUserDeleteRequest.newBuilder().setName(name).build());
            }
        }
        return "every method, with " + scale.users() + " users";
    }

    private void checkPermissions(Calls root) {
        assertThat(root.call(EtcdMethods.AUTH_STATUS, AuthStatusResponse.class).getEnabled())
                .isTrue();
        Calls reader = logIn("reader");
        RangeRequest.Builder key = RangeRequest.newBuilder().setKey(Scale.key(1));
        root.call(EtcdMethods.AUTH_ROLE_GRANT_PERMISSION, grantRead(ROLE, 1));
        assertThat(reader.count(key)).isOne();
        root.call(
                EtcdMethods.AUTH_ROLE_REVOKE_PERMISSION,
                AuthRoleRevokePermissionRequest.newBuilder()
                        .setRole(ROLE)
                        .setKey(Scale.key(1))
                        .build());
        assertThat(reader.refusal(EtcdMethods.KV_RANGE, key.build()).getCode())
                .isEqualTo(Status.Code.PERMISSION_DENIED);
        root.call(
                EtcdMethods.AUTH_USER_REVOKE_ROLE,
                AuthUserRevokeRoleRequest.newBuilder()
                        .setName("reader")
                        .setRole(ROLE)
                        .build());
        assertThat(root.call(
                                EtcdMethods.AUTH_USER_GET,
                                AuthUserGetRequest.newBuilder()
                                        .setName("reader")
                                        .build(),
                                AuthUserGetResponse.class)
                        .getRolesList())
                .containsExactly("reader");
    }

    private Calls logIn(String name) {
        AuthenticateRequest request = AuthenticateRequest.newBuilder()
                .setName(name)
                .setPassword(PASSWORD)
                .build();
        return member.calls()
                .withToken(member.calls()
                        .call(EtcdMethods.AUTHENTICATE, request, AuthenticateResponse.class)
                        .getToken());
    }

    private static AuthUserGrantRoleRequest grantRole(String user, String role) {
        return AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role).build();
    }

    private static AuthRoleGrantPermissionRequest grantRead(String role, int key) {
        return AuthRoleGrantPermissionRequest.newBuilder()
                .setName(role)
                .setPerm(Permission.newBuilder().setKey(Scale.key(key)))
                .build();
    }
}
