package dev.quoin.tests.security.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.auth.Authority;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.harness.kubernetes.Apiserver;
import dev.quoin.tests.harness.kubernetes.KubernetesClient;
import dev.quoin.tests.harness.kubernetes.KubernetesControlPlane;
import dev.quoin.tests.harness.kubernetes.KubernetesPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses a real kube-apiserver as an OpenID Connect issuer, with discovery, a private CA and a key rotation. */
class ServiceAccountsIT {
    @TempDir
    Path directory;

    @Test
    void namespaceGrantsRoleBeforeAndAfterKeyRotation() throws Exception {
        Optional<KubernetesPrograms> programs = KubernetesPrograms.find();
        Assumptions.assumeTrue(programs.isPresent(), "kube-apiserver is not on the PATH");
        ServerProgram program = ServerProgram.underTest();
        int port = Ports.free().client();
        String issuer = "https://127.0.0.1:" + port;
        try (Node store = NodeSpec.of(program, directory.resolve("store")).start();
                KubernetesControlPlane plane = new KubernetesControlPlane(programs.get(), directory)) {
            List<String> endpoints = List.of(store.ports().clientUrl());
            Apiserver server = plane.startApiserver(port, issuer, endpoints, "--anonymous-auth=false");
            for (String namespace : List.of("shop", "other")) {
                server.client().create("/api/v1/namespaces", "{\"metadata\":{\"name\":\"" + namespace + "\"}}");
                server.client()
                        .create(
                                "/api/v1/namespaces/" + namespace + "/serviceaccounts",
                                "{\"metadata\":{\"name\":\"app\"}}");
            }
            Path bearer = Files.writeString(directory.resolve("bearer"), token(server, "other", issuer));
            NodeSpec spec = NodeSpec.of(program, directory.resolve("member"))
                    .flag("--auth", "oidc")
                    .flag("--oidc-issuer", issuer)
                    .flag("--oidc-audience", "quoin")
                    .flag("--oidc-ca-file", directory.resolve("ca.crt").toString())
                    .flag("--oidc-token-file", bearer.toString())
                    .flag("--oidc-groups-claim", "kubernetes.io.namespace")
                    .flag("--oidc-keys-interval", "1h");
            try (Node member = spec.start()) {
                new Users(member.ports(), null).make("oidc:shop");
                Putters putters = new Putters(member.ports(), null, directory, program.executable());
                Login before = Login.token(token(server, "shop", "quoin"));
                assertThat(List.of(putters.byJson(before), putters.byGrpc(before)))
                        .containsOnly(Putters.SERVED);
                assertThat(putters.byGrpc(Login.token(token(server, "other", "quoin"))))
                        .contains("no user \"oidc:system:serviceaccount:other:app\"");
                assertThat(putters.byGrpc(Login.token(token(server, "shop", issuer))))
                        .contains("invalid auth token");

                server.process().close();
                Authority.named("new").certificate("service-accounts").issue().write(directory, "sa");
                server = plane.startApiserver(port, issuer, endpoints, "--anonymous-auth=false");
                Files.writeString(bearer, token(server, "other", issuer));
                assertThat(putters.byGrpc(Login.token(token(server, "shop", "quoin"))))
                        .isEqualTo(Putters.SERVED);
                assertThat(putters.byGrpc(before)).contains("invalid auth token");
            }
        }
    }

    private static String token(Apiserver server, String namespace, String audience) throws IOException {
        return KubernetesClient.field(
                server.client()
                        .create(
                                "/api/v1/namespaces/" + namespace + "/serviceaccounts/app/token",
                                "{\"spec\":{\"audiences\":[\"" + audience + "\"]}}"),
                "status.token");
    }
}
