package dev.quoin.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests a cluster with TLS and password authentication. */
class SecureClusterTest {
    private static final String KEY = "{\"key\":\"aw==\"}";

    @RegisterExtension
    static final EtcdClusterExtension CLUSTER = EtcdClusterExtension.builder()
            .withNodes(3)
            .withSsl(true)
            .withUser("alice", "secret")
            .build();

    @Test
    void servesAuthenticatedClientOverTls() throws Exception {
        assertThat(CLUSTER.peerEndpoints()).allMatch(url -> url.getScheme().equals("https"));
        try (HttpClient client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(trust())
                .build()) {
            for (URI member : CLUSTER.clientEndpoints()) {
                assertThat(ask(client, member, "/v3/kv/range", KEY).statusCode())
                        .isNotEqualTo(200);
                String login = "{\"name\":\"alice\",\"password\":\"secret\"}";
                String token = ask(client, member, "/v3/auth/authenticate", login)
                        .body()
                        .replaceAll("(?s).*\"token\":\\s*\"([^\"]+)\".*", "$1");
                assertThat(ask(client, member, "/v3/kv/range", KEY, "Authorization", token)
                                .statusCode())
                        .isEqualTo(200);
            }
        }
    }

    private static HttpResponse<String> ask(HttpClient client, URI member, String path, String body, String... headers)
            throws Exception {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(member.resolve(path)).POST(HttpRequest.BodyPublishers.ofString(body));
        return client.send(
                (headers.length == 0 ? request : request.headers(headers)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private static SSLContext trust() throws Exception {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        try (InputStream pem =
                Files.newInputStream(EtcdClusterExtension.certificates().authority())) {
            store.setCertificateEntry(
                    "quoin", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        TrustManagerFactory managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, managers.getTrustManagers(), null);
        return context;
    }
}
