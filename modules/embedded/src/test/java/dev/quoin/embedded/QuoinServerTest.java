package dev.quoin.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.testkit.auth.Authority;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a standalone embedded node. The timeout only guards against hangs. */
@Timeout(300)
class QuoinServerTest {
    private final JsonTestClient client = new JsonTestClient();

    @ParameterizedTest
    @ValueSource(strings = {"rocksdb", "lmdb", "mapdb"})
    void keepsAddressAndDataAcrossRestartAndKill(String backend) throws Exception {
        try (QuoinServer server = QuoinServer.builder().backend(backend).start()) {
            URI url = server.clientUrl();
            assertThat(client.put(url, "k", "1")).isEqualTo(200);
            server.restart();
            assertThat(client.get(url, "k")).isEqualTo("1");
            assertThat(client.put(url, "k", "2")).isEqualTo(200);
            server.kill();
            assertThat(server.state().life()).isEqualTo(MemberState.Life.STOPPED);
            server.start();
            assertThat(client.get(url, "k")).isEqualTo("2");
            assertThat(server.state().leads()).isTrue();
        }
    }

    @Test
    void deletesDataOnCloseUnlessDirectoryWasSet(@TempDir Path folder) throws Exception {
        QuoinServer temporary = QuoinServer.builder().start();
        temporary.close();
        temporary.close();
        assertThat(temporary.dataFolder()).doesNotExist();
        assertThatThrownBy(temporary::start).isInstanceOf(IllegalStateException.class);
        try (QuoinServer first =
                QuoinServer.builder().dataFolder(folder.resolve("data")).start()) {
            client.put(first.clientUrl(), "k", "kept");
        }
        try (QuoinServer second =
                QuoinServer.builder().dataFolder(folder.resolve("data")).start()) {
            assertThat(client.get(second.clientUrl(), "k")).isEqualTo("kept");
        }
    }

    @Test
    void startupErrorsIncludeAdvice() throws Exception {
        try (ServerSocket taken = new ServerSocket(0);
                QuoinServer running = QuoinServer.builder().start()) {
            int port = taken.getLocalPort();
            assertThatThrownBy(() -> QuoinServer.builder().clientPort(port).start())
                    .isInstanceOf(QuoinException.class)
                    .hasMessageContaining(":" + port)
                    .hasMessageEndingWith("choose another port, or 0 for any free port");
            assertThatThrownBy(() -> QuoinServer.builder()
                            .dataFolder(running.dataFolder())
                            .start())
                    .isInstanceOf(QuoinException.class)
                    .hasMessageContaining(running.dataFolder().toString())
                    .hasMessageEndingWith("give each server its own data directory");
            assertThatThrownBy(() -> QuoinServer.builder().backend("sqlit").start())
                    .isInstanceOf(QuoinException.class)
                    .hasMessageContaining("unknown backend \"sqlit\" for --backend: found lmdb, mapdb")
                    .hasMessageEndingWith("such as quoin-backend-lmdb");
        }
    }

    @Test
    void requiresAuthenticationIfUsersAreConfigured() throws Exception {
        try (QuoinServer server = QuoinServer.builder().user("alice", "secret").start()) {
            URI url = server.clientUrl();
            assertThat(client.put(url, "k", "v")).isNotEqualTo(200);
            String login = "{\"name\":\"alice\",\"password\":\"secret\"}";
            String answer = client.post(url, "/v3/auth/authenticate", login).body();
            String token = answer.replaceAll("(?s).*\"token\":\\s*\"([^\"]+)\".*", "$1");
            String put = "{\"key\":\"" + JsonTestClient.base64("k") + "\"}";
            assertThat(client.post(url, "/v3/kv/put", put, "Authorization", token)
                            .statusCode())
                    .isEqualTo(200);
            server.restart();
            assertThat(client.put(url, "k", "v")).isNotEqualTo(200);
        }
    }

    @Test
    void servesClientsOverTls(@TempDir Path folder) throws Exception {
        Authority authority = Authority.named("test");
        Path trusted = Files.writeString(folder.resolve("ca.crt"), authority.pem());
        authority.certificate("node").hosts("127.0.0.1", "localhost").issue().write(folder, "node");
        QuoinTls tls = new QuoinTls(folder.resolve("node.crt"), folder.resolve("node.key"), trusted);
        try (QuoinServer server = QuoinServer.builder().tls(tls).start()) {
            assertThat(server.clientUrl()).hasScheme("https");
            JsonTestClient trusting = new JsonTestClient(HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .sslContext(trust(authority))
                    .build());
            assertThat(trusting.put(server.clientUrl(), "k", "v")).isEqualTo(200);
        }
    }

    private static SSLContext trust(Authority authority) throws Exception {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        store.setCertificateEntry("ca", authority.certificate());
        TrustManagerFactory managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, managers.getTrustManagers(), null);
        return context;
    }
}
