package dev.quoin.tests.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.auth.Authority;
import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A real kube-apiserver on the loopback interface, without controllers or a kubelet. */
final class Apiserver implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String TOKEN = "test-token";

    private final int port = Ports.free().client();
    private final HttpClient client;
    private final BackgroundCommand process;

    /** Starts the server. */
    Apiserver(Path program, Path directory, String etcdUrl) throws IOException, GeneralSecurityException {
        Authority authority = Authority.named("kubernetes");
        authority.certificate("apiserver").hosts("127.0.0.1").issue().write(directory, "apiserver");
        Path certificate = directory.resolve("apiserver.crt");
        Path key = directory.resolve("apiserver.key");
        Path tokens = Files.writeString(directory.resolve("tokens.csv"), TOKEN + ",admin,1,system:masters\n");
        client = HttpClient.newBuilder().sslContext(trusting(authority)).build();
        process = new Command(List.of(
                        program.toString(),
                        "--etcd-servers=" + etcdUrl,
                        "--bind-address=127.0.0.1",
                        "--advertise-address=127.0.0.1",
                        "--endpoint-reconciler-type=none",
                        "--secure-port=" + port,
                        "--tls-cert-file=" + certificate,
                        "--tls-private-key-file=" + key,
                        "--token-auth-file=" + tokens,
                        "--service-account-issuer=https://127.0.0.1:" + port,
                        "--service-account-key-file=" + certificate,
                        "--service-account-signing-key-file=" + key,
                        "--service-cluster-ip-range=10.96.0.0/24",
                        "--disable-admission-plugins=ServiceAccount"))
                .background();
    }

    /** Waits until the server accepts connections. */
    void awaitListening() {
        process.errors().awaitLine(line -> line.contains("Serving securely"), TIMEOUT, "the start of kube-apiserver");
    }

    /** Creates an object from YAML. Returns the API's response, which is the stored object in YAML. */
    String create(String collection, String yaml) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + collection))
                .timeout(TIMEOUT)
                .headers(
                        "Authorization",
                        "Bearer " + TOKEN,
                        "Content-Type",
                        "application/yaml",
                        "Accept",
                        "application/yaml")
                .POST(HttpRequest.BodyPublishers.ofString(yaml))
                .build();
        HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
        return response.body();
    }

    private static SSLContext trusting(Authority authority) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        store.setCertificateEntry("ca", authority.certificate());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    @Override
    public void close() {
        client.shutdownNow();
        process.close();
    }
}
