package dev.quoin.auth.oidc.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests issuers that stall, redirect or send too much. */
@Timeout(60)
final class KeyUrlTest {
    private static final Duration NEVER = Duration.ofHours(1);

    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private KeyUrl fetcher(Duration timeout) {
        return fetcher(timeout, "");
    }

    private KeyUrl fetcher(Duration timeout, String tokenFile) {
        return new KeyUrl(
                URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/keys"),
                timeout,
                new IssuerAccess("", tokenFile));
    }

    private void respond(HttpHandler handler) {
        server.createContext("/keys", handler);
    }

    private void redirectTo(String target) {
        respond(exchange -> {
            exchange.getResponseHeaders()
                    .set(
                            "Location",
                            target.replace(
                                    "PORT", Integer.toString(server.getAddress().getPort())));
            exchange.sendResponseHeaders(302, -1);
            exchange.close();
        });
    }

    @ParameterizedTest
    @CsvSource({"/moved, Bearer secret", "http://localhost:PORT/moved, null"})
    void followsRedirectAndKeepsTokenWithinOrigin(String target, String sent, @TempDir Path directory)
            throws Exception {
        redirectTo(target);
        server.createContext("/moved", exchange -> {
            String token = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(token.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        Path file = Files.writeString(directory.resolve("token"), "secret");
        assertThat(fetcher(NEVER, file.toString()).text()).isEqualTo(sent);
    }

    @ParameterizedTest
    @CsvSource({
        "/keys, too many redirects",
        "ftp://127.0.0.1:PORT/keys, not https",
        "http://me@127.0.0.1:PORT/keys, contains credentials"
    })
    void refusesEndlessOrInsecureRedirect(String target, String reason) {
        redirectTo(target);
        assertThatThrownBy(fetcher(NEVER)::text).hasMessageContaining(reason);
    }

    @Test
    void timesOutIfBodyStalls() {
        respond(exchange -> {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().flush();
        });
        assertThatThrownBy(fetcher(Duration.ofSeconds(1))::text).hasMessageContaining("no complete response");
    }

    @Test
    void abortEndsStalledFetch() {
        KeyUrl keys = fetcher(NEVER);
        respond(exchange -> keys.abort());
        assertThatThrownBy(keys::text).isInstanceOf(KeysException.class);
    }

    @Test
    void rejectsOversizedResponse() {
        respond(exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(new byte[KeyFetcher.MAX_BYTES + 1]);
            exchange.close();
        });
        assertThatThrownBy(fetcher(NEVER)::text).hasMessageContaining(String.valueOf(KeyFetcher.MAX_BYTES));
    }
}
