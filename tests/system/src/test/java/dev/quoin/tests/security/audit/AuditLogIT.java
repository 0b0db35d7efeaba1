package dev.quoin.tests.security.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.auth.Permission;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.method.MethodKind;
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
import dev.quoin.protocol.rpc.AuthenticateRequest;
import dev.quoin.protocol.rpc.AuthenticateResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.protocol.rpc.WatchResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.ApiStream;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that every API method writes an audit record. The record must identify the caller and the request, and must
 * contain no secrets.
 */
@Tag("gate")
class AuditLogIT {
    /** The deadline for each call. It also ends streams that would otherwise run forever. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    @TempDir
    Path directory;

    @Test
    void everyCallLeavesALineWithoutSecrets() throws IOException {
        Path log = directory.resolve("audit.log");
        NodeSpec spec = NodeSpec.of(ServerProgram.underTest(), directory.resolve("data"))
                .flag("--audit-log", log.toString());
        try (Node node = spec.start();
                ApiClient client = node.client();
                ApiClient impatient = new ApiClient(node.ports(), TIMEOUT)) {
            for (EtcdMethods method : EtcdMethods.values()) {
                ApiClient caller = method.kind() == MethodKind.SERVER_STREAM ? impatient : client;
                assertThat(call(caller, method, SampleRequest.of(method.request())))
                        .isNotNull();
            }
            node.terminate();
        }
        String all = Files.readString(log);
        assertThat(all).doesNotContain(SampleRequest.SECRET);
        System.out.println("| method | its line |\n|---|---|");
        for (EtcdMethods method : EtcdMethods.values()) {
            String name = method.path().substring(method.path().lastIndexOf('.') + 1);
            List<String> lines = all.lines()
                    .filter(line -> line.contains("\"method\":\"" + name + "\""))
                    .toList();
            assertThat(lines).as(name).isNotEmpty();
            if (method.request().getDescriptorForType().findFieldByName("key") != null
                    || method == EtcdMethods.KV_TXN
                    || method == EtcdMethods.WATCH) {
                assertThat(lines).as(name).anyMatch(line -> line.contains("\"keys\":[{\"key\":\"the-key\""));
            }
            System.out.println("| " + method.path() + " | " + lines.getFirst().replace("|", "\\|") + " |");
        }
    }

    /** Calls a method and returns its response or error status. The test accepts either. */
    private static Object call(ApiClient client, EtcdMethods method, Message request) {
        try {
            return switch (method.kind()) {
                case UNARY -> client.call(method, request, Message.class);
                case SERVER_STREAM -> client.collect(method, request, Message.class);
                case CLIENT_STREAM, BIDIRECTIONAL -> {
                    try (ApiStream stream = client.open(method)) {
                        stream.send(method == EtcdMethods.WATCH ? watch("the-key") : request);
                        yield stream.next(Message.class);
                    }
                }
            };
        } catch (StatusRuntimeException e) {
            return e.getStatus();
        }
    }

    private static WatchRequest watch(String key) {
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)))
                .build();
    }

    @Test
    void logsDeniedRequestsRegardlessOfPolicy() throws IOException {
        Path log = directory.resolve("audit.log");
        Path policy =
                Files.writeString(directory.resolve("policy.yaml"), "rules:\n- methods: [Put]\n  users: [root]\n");
        NodeSpec spec = NodeSpec.of(ServerProgram.underTest(), directory.resolve("data"))
                .flag("--audit-log", log.toString())
                .flag("--audit-log-rotation-config-json", "{\"maxsize\": 1}")
                .flag("--audit-policy", policy.toString());
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            users(client);
            ApiClient alice = client.with(token(client, "alice", "right"));
            alice.call(EtcdMethods.KV_PUT, put("hers"), PutResponse.class);
            assertThatThrownBy(() -> alice.call(EtcdMethods.KV_PUT, put("others"), PutResponse.class))
                    .hasMessageContaining("permission denied");
            try (ApiStream stream = alice.open(EtcdMethods.WATCH)) {
                stream.send(watch("watched"));
                assertThat(stream.next(WatchResponse.class).getCanceled()).isTrue();
            }
            assertThatThrownBy(() -> token(client, "alice", "wrong")).hasMessageContaining("authentication failed");
            client.with(token(client, "root", "right")).call(EtcdMethods.KV_PUT, put("any"), PutResponse.class);
            node.terminate();
        }
        List<String> lines = Files.readAllLines(log);
        assertThat(lines).hasSize(4);
        assertThat(lines.get(0))
                .contains("\"user\":\"alice\"", "\"key\":\"others\"", "\"code\":\"PERMISSION_DENIED\"", "\"error\":");
        assertThat(lines.get(1)).contains("\"user\":\"alice\"", "\"key\":\"watched\"", "permission denied");
        assertThat(lines.get(2)).contains("\"user\":\"anonymous\"", "Auth/Authenticate", "\"name\":\"alice\"");
        assertThat(lines.get(3)).contains("\"user\":\"root\"", "\"key\":\"any\"", "\"code\":\"OK\"");
    }

    private static void users(ApiClient client) {
        for (String name : List.of("root", "alice")) {
            client.call(
                    EtcdMethods.AUTH_USER_ADD,
                    AuthUserAddRequest.newBuilder()
                            .setName(name)
                            .setPassword("right")
                            .build(),
                    AuthUserAddResponse.class);
            client.call(
                    EtcdMethods.AUTH_ROLE_ADD,
                    AuthRoleAddRequest.newBuilder().setName(name).build(),
                    AuthRoleAddResponse.class);
            client.call(
                    EtcdMethods.AUTH_USER_GRANT_ROLE,
                    AuthUserGrantRoleRequest.newBuilder()
                            .setUser(name)
                            .setRole(name)
                            .build(),
                    AuthUserGrantRoleResponse.class);
        }
        client.call(
                EtcdMethods.AUTH_ROLE_GRANT_PERMISSION,
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName("alice")
                        .setPerm(Permission.newBuilder()
                                .setPermType(Permission.Type.READWRITE)
                                .setKey(ByteString.copyFromUtf8("hers")))
                        .build(),
                AuthRoleGrantPermissionResponse.class);
        client.call(EtcdMethods.AUTH_ENABLE, AuthEnableRequest.getDefaultInstance(), AuthEnableResponse.class);
    }

    private static Metadata token(ApiClient client, String name, String password) {
        AuthenticateRequest login = AuthenticateRequest.newBuilder()
                .setName(name)
                .setPassword(password)
                .build();
        Metadata metadata = new Metadata();
        metadata.put(
                Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER),
                client.call(EtcdMethods.AUTHENTICATE, login, AuthenticateResponse.class)
                        .getToken());
        return metadata;
    }

    private static PutRequest put(String key) {
        return PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
    }
}
