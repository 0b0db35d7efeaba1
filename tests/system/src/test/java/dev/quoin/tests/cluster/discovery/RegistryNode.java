package dev.quoin.tests.cluster.discovery;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.auth.Permission;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthEnableRequest;
import dev.quoin.protocol.rpc.AuthEnableResponse;
import dev.quoin.protocol.rpc.AuthRoleAddRequest;
import dev.quoin.protocol.rpc.AuthRoleAddResponse;
import dev.quoin.protocol.rpc.AuthRoleGrantPermissionRequest;
import dev.quoin.protocol.rpc.AuthRoleGrantPermissionResponse;
import dev.quoin.protocol.rpc.AuthUserAddRequest;
import dev.quoin.protocol.rpc.AuthUserAddResponse;
import dev.quoin.protocol.rpc.AuthUserGrantRoleRequest;
import dev.quoin.protocol.rpc.AuthUserGrantRoleResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.testkit.auth.Authority;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A single-member cluster used as the discovery service, with one plaintext port and one TLS port. */
final class RegistryNode implements AutoCloseable {
    private static final String PREFIX = "/_etcd/registry/";

    private final Path directory;
    private final Ports ports = Ports.free();
    private final int securePort = Ports.free().client();
    private final Node node;

    RegistryNode(ServerProgram program, Path directory) throws IOException {
        this.directory = directory;
        Authority authority = Authority.named("registry");
        Files.writeString(directory.resolve("registry-ca.crt"), authority.pem());
        authority.certificate("registry").hosts("127.0.0.1").issue().write(directory, "registry");
        authority.certificate("member").forClients().issue().write(directory, "member");
        node = NodeSpec.on(ports, program, directory.resolve("registry"))
                .flag("--listen-client-urls", ports.clientUrl() + "," + secureUrl())
                .flag("--cert-file", directory.resolve("registry.crt").toString())
                .flag("--key-file", directory.resolve("registry.key").toString())
                .flag("--trusted-ca-file", authorityFile())
                .flag("--client-cert-auth", "true")
                .start();
    }

    String url() {
        return ports.clientUrl();
    }

    String secureUrl() {
        return "https://127.0.0.1:" + securePort;
    }

    String authorityFile() {
        return directory.resolve("registry-ca.crt").toString();
    }

    /** Returns the path of a client certificate that the service accepts, or of its key. */
    String memberFile(String ending) {
        return directory.resolve("member." + ending).toString();
    }

    /** Sets the expected cluster size for a discovery token. */
    void size(String token, String size) {
        try (ApiClient client = node.client()) {
            PutRequest request = PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(PREFIX + token + "/_config/size"))
                    .setValue(ByteString.copyFromUtf8(size))
                    .build();
            client.call(EtcdMethods.KV_PUT, request, PutResponse.class);
        }
    }

    /** Enables authentication with two users: root, and one that can access only the discovery keys. */
    void admitOnly(String user, String password) {
        try (ApiClient client = node.client()) {
            user(client, "root", "root", "root");
            client.call(
                    EtcdMethods.AUTH_ROLE_ADD,
                    AuthRoleAddRequest.newBuilder().setName("finders").build(),
                    AuthRoleAddResponse.class);
            Permission permission = Permission.newBuilder()
                    .setPermType(Permission.Type.READWRITE)
                    .setKey(ByteString.copyFromUtf8(PREFIX))
                    .setRangeEnd(ByteString.copyFromUtf8("/_etcd/registry0"))
                    .build();
            client.call(
                    EtcdMethods.AUTH_ROLE_GRANT_PERMISSION,
                    AuthRoleGrantPermissionRequest.newBuilder()
                            .setName("finders")
                            .setPerm(permission)
                            .build(),
                    AuthRoleGrantPermissionResponse.class);
            user(client, user, password, "finders");
            client.call(EtcdMethods.AUTH_ENABLE, AuthEnableRequest.getDefaultInstance(), AuthEnableResponse.class);
        }
    }

    private static void user(ApiClient client, String name, String password, String role) {
        client.call(
                EtcdMethods.AUTH_USER_ADD,
                AuthUserAddRequest.newBuilder()
                        .setName(name)
                        .setPassword(password)
                        .build(),
                AuthUserAddResponse.class);
        if (role.equals("root")) {
            client.call(
                    EtcdMethods.AUTH_ROLE_ADD,
                    AuthRoleAddRequest.newBuilder().setName(role).build(),
                    AuthRoleAddResponse.class);
        }
        client.call(
                EtcdMethods.AUTH_USER_GRANT_ROLE,
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser(name)
                        .setRole(role)
                        .build(),
                AuthUserGrantRoleResponse.class);
    }

    @Override
    public void close() {
        node.close();
    }
}
