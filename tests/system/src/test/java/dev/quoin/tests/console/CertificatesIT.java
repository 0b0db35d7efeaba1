package dev.quoin.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ClientCertificate;
import dev.quoin.testkit.auth.Authority;
import dev.quoin.testkit.auth.IssuedCertificate;
import dev.quoin.tests.harness.ApiClient;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests authentication with a browser's client certificate. */
@ExtendWith(Fixtures.class)
class CertificatesIT {
    @TempDir
    Path directory;

    private final Authority authority = Authority.named("ca");

    @Test
    void logsInWithClientCertificate() throws IOException {
        Files.writeString(directory.resolve("ca.crt"), authority.pem());
        authority.certificate("member").hosts("127.0.0.1").issue().write(directory, "member");
        IssuedCertificate root =
                authority.certificate("root").forClients().issue().write(directory, "root");
        try (Cluster cluster = Cluster.secure(
                directory,
                spec -> spec.flag("--cert-file", file("member.crt"))
                        .flag("--key-file", file("member.key"))
                        .flag("--trusted-ca-file", file("ca.crt"))
                        .flag("--client-cert-auth", "true"))) {
            enableUsers(cluster);
            ClientCertificate shown = new ClientCertificate(cluster.url(0))
                    .setCert(bytes(root.pem()))
                    .setKey(bytes(root.keyPem()));
            Browser.NewContextOptions options = new Browser.NewContextOptions().setClientCertificates(List.of(shown));
            try (BrowserSession session = new BrowserSession(cluster.url(0), options).open("cluster")) {
                session.awaitText("by certificate");
                session.awaitText("All 3 members are reachable.");
                session.awaitText("client:");
                session.go("Users");
                assertThat(session.page().getByRole(AriaRole.TABLE).first()).containsText("root");
            }
        }
    }

    /** Enables authentication, using a client certificate because the members require one. */
    private void enableUsers(Cluster cluster) throws IOException {
        SslContext tls = GrpcSslContexts.forClient()
                .trustManager(authority.certificate())
                .keyManager(
                        directory.resolve("root.crt").toFile(),
                        directory.resolve("root.key").toFile())
                .build();
        cluster.reachBy(ports -> new ApiClient(ports, Duration.ofSeconds(60), tls));
        SecureClusters.enableUsers(cluster);
    }

    private String file(String name) {
        return directory.resolve(name).toString();
    }

    private static byte[] bytes(String pem) {
        return pem.getBytes(StandardCharsets.US_ASCII);
    }
}
