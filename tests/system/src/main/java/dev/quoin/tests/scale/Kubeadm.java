package dev.quoin.tests.scale;

import dev.quoin.testkit.auth.Authority;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Handshake;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Ports;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The certificates and flags that kubeadm gives to the members and to their clients. */
public final class Kubeadm {
    private final Path pki;
    private final SslContext healthCheckClient;

    public Kubeadm(Path directory) throws IOException {
        pki = Files.createDirectories(directory);
        Authority authority = Authority.named("etcd-ca");
        Files.writeString(pki.resolve("ca.crt"), authority.pem());
        for (String name : List.of("server", "peer")) {
            authority.certificate(name).hosts("localhost", "127.0.0.1").issue().write(pki, name);
        }
        authority.certificate("kube-apiserver-etcd-client").forClients().issue().write(pki, "apiserver-etcd-client");
        healthCheckClient = Handshake.grpc(
                authority
                        .certificate("kube-etcd-healthcheck-client")
                        .forClients()
                        .issue(),
                authority);
    }

    /** Sets the flags of {@code deploy/kubernetes/static-pod.yaml}, other than the member's name and addresses. */
    public void configure(NodeSpec member) {
        member.flag("--cert-file", file("server.crt"))
                .flag("--key-file", file("server.key"))
                .flag("--trusted-ca-file", file("ca.crt"))
                .flag("--client-cert-auth", "true")
                .flag("--peer-cert-file", file("peer.crt"))
                .flag("--peer-key-file", file("peer.key"))
                .flag("--peer-trusted-ca-file", file("ca.crt"))
                .flag("--peer-client-cert-auth", "true")
                .flag("--feature-gates", "InitialCorruptCheck=true")
                .flag("--listen-metrics-urls", Ports.free().clientUrl())
                .flag("--snapshot-count", "10000")
                .flag("--watch-progress-notify-interval", "5s");
    }

    public List<String> apiserverFlags() {
        return List.of(
                "--authorization-mode=Node,RBAC",
                "--etcd-cafile=" + file("ca.crt"),
                "--etcd-certfile=" + file("apiserver-etcd-client.crt"),
                "--etcd-keyfile=" + file("apiserver-etcd-client.key"));
    }

    public ApiClient connect(Ports member) {
        return new ApiClient(member, Duration.ofSeconds(30), healthCheckClient);
    }

    private String file(String name) {
        return pki.resolve(name).toString();
    }
}
