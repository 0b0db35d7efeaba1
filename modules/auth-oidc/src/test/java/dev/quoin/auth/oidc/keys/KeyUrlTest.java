package dev.quoin.auth.oidc.keys;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests issuers that stall or send too much. */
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
        return new KeyUrl(
                URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/keys"),
                timeout,
                new IssuerAccess("", ""));
    }

    private void respond(HttpHandler handler) {
        server.createContext("/keys", handler);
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
