package dev.quoin.tests.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.auth.Permission;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthEnableRequest;
import dev.quoin.protocol.rpc.AuthRoleAddRequest;
import dev.quoin.protocol.rpc.AuthRoleGrantPermissionRequest;
import dev.quoin.protocol.rpc.AuthUserAddRequest;
import dev.quoin.protocol.rpc.AuthUserGrantRoleRequest;
import dev.quoin.testkit.auth.Authority;
import dev.quoin.tests.harness.Handshake;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Sets up mutual TLS for members and clients, and creates the users named in the client certificates. */
final class Certificates {
    private static final String USER = "apiserver";
    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

    private final Authority authority = Authority.named("ca");
    private final Path directory;

    Certificates(Path directory) {
        this.directory = directory;
    }

    /** Configures all members to require certificates on both ports. Call this before starting them. */
    void require(Members members) {
        try {
            Files.writeString(directory.resolve("ca.crt"), authority.pem());
            authority.certificate("member").hosts("127.0.0.1").issue().write(directory, "member");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String cluster = secure(members.initialCluster());
        SslContext root = client("root");
        SslContext user = client(USER);
        for (Member member : members.all()) {
            member.secure(root, user);
            String clientUrl = secure(member.spec().ports().clientUrl());
            member.spec()
                    .flag("--initial-cluster", cluster)
                    .urls(clientUrl, secure(member.spec().ports().peerUrl()))
                    .flag("--initial-advertise-peer-urls", secure(member.gate().url()));
            for (String side : new String[] {"--", "--peer-"}) {
                member.spec()
                        .flag(
                                side + "cert-file",
                                directory.resolve("member.crt").toString())
                        .flag(side + "key-file", directory.resolve("member.key").toString())
                        .flag(
                                side + "trusted-ca-file",
                                directory.resolve("ca.crt").toString())
                        .flag(side + "client-cert-auth", "true");
            }
        }
    }

    private static String secure(String url) {
        return url.replace("http:", "https:");
    }

    private SslContext client(String name) {
        return Handshake.grpc(authority.certificate(name).forClients().issue(), authority);
    }

    /** Creates the users and roles, and enables authentication. */
    void enableUsers(MemberClient client) {
        call(client, EtcdMethods.AUTH_ROLE_ADD, AuthRoleAddRequest.newBuilder().setName(USER));
        Permission everything = Permission.newBuilder()
                .setPermType(Permission.Type.READWRITE)
                .setKey(ALL)
                .setRangeEnd(ALL)
                .build();
        call(
                client,
                EtcdMethods.AUTH_ROLE_GRANT_PERMISSION,
                AuthRoleGrantPermissionRequest.newBuilder().setName(USER).setPerm(everything));
        for (String name : new String[] {"root", USER}) {
            call(
                    client,
                    EtcdMethods.AUTH_USER_ADD,
                    AuthUserAddRequest.newBuilder().setName(name).setPassword(name));
            call(
                    client,
                    EtcdMethods.AUTH_USER_GRANT_ROLE,
                    AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name));
        }
        call(client, EtcdMethods.AUTH_ENABLE, AuthEnableRequest.newBuilder());
    }

    private static void call(MemberClient client, EtcdMethods method, Message.Builder request) {
        client.api().call(method, request.build(), Message.class);
    }
}
