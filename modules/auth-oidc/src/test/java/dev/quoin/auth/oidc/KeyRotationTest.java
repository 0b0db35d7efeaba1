package dev.quoin.auth.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.quoin.api.auth.AuthContext;
import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.Authenticator.Listener;
import dev.quoin.api.auth.Credentials;
import dev.quoin.api.auth.Identity;
import dev.quoin.testkit.host.SimHost;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests key rotation by an issuer that publishes its keys at a URL. */
final class KeyRotationTest {
    private final SimHost host = SimHost.alone(1);
    private final AtomicInteger asked = new AtomicInteger();
    private volatile String published = "";
    private volatile int status = 200;
    private HttpServer server;
    private Authenticator opened;

    @BeforeEach
    void publish() throws IOException {
        host.skewWallClock(System.currentTimeMillis() - host.clock().wallMillis());
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/keys", exchange -> {
            asked.incrementAndGet();
            byte[] body = published.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void close() {
        opened.close();
        server.stop(0);
    }

    private void open(Issuer issuer) {
        open(issuer, "sub");
    }

    private void open(Issuer issuer, String usernameClaim) {
        published = issuer.keys();
        OidcAuthProvider provider = new OidcAuthProvider();
        Map<String, String> configuration = Map.of(
                "issuer",
                Issuer.NAME,
                "audience",
                Issuer.AUDIENCE,
                "username-claim",
                usernameClaim,
                "keys",
                "http://127.0.0.1:" + server.getAddress().getPort() + "/keys");
        opened = provider.open(
                provider.configSpec().read(configuration),
                new AuthContext(host, Path.of("none"), List.of(), List.of()));
    }

    private boolean knows(String token) {
        return opened.identify(new Credentials(Listener.CLIENT, List.of(), token))
                .isKnown();
    }

    @Test
    void unknownKeyIdTriggersRefreshThatDropsOldKey() {
        Issuer old = new Issuer("old");
        Issuer fresh = new Issuer("fresh");
        open(old);
        String before = old.token("alice");
        assertThat(knows(before)).isTrue();
        published = fresh.keys();
        CompletableFuture<?> check = check(fresh.token("alice"));
        assertThat(check).isNotDone();
        host.simulation().runUntilIdle();
        assertThat(check).isCompleted();
        assertThat(knows(fresh.token("alice"))).isTrue();
        assertThat(knows(before)).isFalse();
    }

    @Test
    void rateLimitsRefreshesCausedByForgedTokens() {
        open(new Issuer("old"));
        host.simulation().runFor(Duration.ofSeconds(11));
        for (int i = 0; i < 100; i++) {
            String forged = new Issuer("forged" + i % 3).token("alice");
            assertThat(check(forged)).isNotDone();
            host.simulation().runUntilIdle();
            assertThat(knows(forged)).isFalse();
        }
        assertThat(asked.get()).isEqualTo(2);

        Issuer fresh = new Issuer("fresh");
        published = fresh.keys();
        CompletableFuture<?> check = check(fresh.token("alice"));
        host.simulation().runFor(Duration.ofSeconds(2));
        assertThat(check).isCompleted();
        assertThat(knows(fresh.token("alice"))).isTrue();
    }

    @Test
    void expiredTokenWaitsForNoRefresh() {
        open(new Issuer("fresh"));
        String expired = new Issuer("old").token(claims -> claims.expirationTime(Date.from(Instant.EPOCH)));
        assertThat(check(expired)).isCompleted();
    }

    /** The simulation does not run, so the refresh never ends. */
    @Test
    void refusesUnknownKeyWhileRefreshHangs() throws Exception {
        open(new Issuer("fresh"));
        String token = new Issuer("old").token("alice");
        Identity user = check(token, Duration.ofMillis(2)).get(1, TimeUnit.MINUTES);
        assertThat(user).isEqualTo(Identity.anonymous());
        assertThat(check(token)).isCompleted();
    }

    private CompletableFuture<?> check(String token) {
        return check(token, Duration.ofHours(1));
    }

    private CompletableFuture<Identity> check(String token, Duration timeout) {
        return opened.tokenCheck().orElseThrow().check(token, timeout).toCompletableFuture();
    }

    @ParameterizedTest
    @CsvSource({"URL, URL/keys, oidc:root", "URL/other, URL/keys, ''", "URL, FILE, ''"})
    void discoveryNeedsMatchingIssuerAndKeyUrl(String name, String keys, String user, @TempDir Path directory)
            throws IOException {
        Issuer issuer = new Issuer("old");
        published = issuer.keys();
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        Path file = Files.writeString(directory.resolve("keys"), published);
        byte[] metadata = "{\"issuer\":\"%s\",\"jwks_uri\":\"%s\"}"
                .formatted(name, keys)
                .replace("URL", url)
                .replace("FILE", file.toString())
                .getBytes(StandardCharsets.UTF_8);
        server.createContext("/.well-known/openid-configuration", exchange -> {
            exchange.sendResponseHeaders(200, metadata.length);
            exchange.getResponseBody().write(metadata);
            exchange.close();
        });
        OidcAuthProvider provider = new OidcAuthProvider();
        opened = provider.open(
                provider.configSpec().read(Map.of("issuer", url, "audience", Issuer.AUDIENCE)),
                new AuthContext(host, directory, List.of(), List.of()));
        String token = issuer.token(claims -> claims.issuer(url).subject("root"));
        assertThat(opened.identify(new Credentials(Listener.CLIENT, List.of(), token))
                        .name())
                .isEqualTo(user);
    }

    @Test
    void startsWhileIssuerIsUnavailableAndRetries() {
        Issuer issuer = new Issuer("old");
        status = 503;
        open(issuer);
        assertThat(knows(issuer.token("alice"))).isFalse();
        status = 200;
        host.simulation().runFor(Duration.ofSeconds(2));
        assertThat(knows(issuer.token("alice"))).isTrue();
    }

    @Test
    void startsWhileIssuerRefusesConnections() {
        Issuer issuer = new Issuer("old");
        server.stop(0);
        open(issuer);
        assertThat(knows(issuer.token("alice"))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"email", "phone_number"})
    void refusesUnverifiedUserName(String claim) {
        Issuer issuer = new Issuer("old");
        open(issuer, claim);
        Function<Object, String> token =
                verified -> issuer.token(claims -> claims.claim(claim, "alice").claim(claim + "_verified", verified));
        assertThat(knows(token.apply(false))).isFalse();
        assertThat(knows(token.apply("false"))).isFalse();
        assertThat(knows(token.apply(true))).isTrue();
        assertThat(knows(token.apply("true"))).isTrue();
        assertThat(knows(token.apply(null))).isTrue();
    }

    @Test
    void keepsOldKeysWhileIssuerIsUnavailable() {
        Issuer issuer = new Issuer("old");
        open(issuer);
        status = 503;
        host.simulation().runFor(Duration.ofMinutes(5));
        assertThat(asked.get()).isGreaterThan(3);
        assertThat(knows(issuer.token("alice"))).isTrue();
    }

    @Test
    void emptyKeySetWithdrawsAllKeys() {
        Issuer issuer = new Issuer("old");
        open(issuer);
        String token = issuer.token("alice");
        assertThat(knows(token)).isTrue();
        published = "{\"keys\":[]}";
        host.simulation().runFor(Duration.ofMinutes(2));
        assertThat(knows(token)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "{\"keys\":[null]}"})
    void keepsRefreshingAfterMalformedKeySet(String malformed) {
        open(new Issuer("old"));
        published = malformed;
        host.simulation().runFor(Duration.ofSeconds(70));
        Issuer fresh = new Issuer("fresh");
        published = fresh.keys();
        host.simulation().runFor(Duration.ofSeconds(70));
        assertThat(knows(fresh.token("alice"))).isTrue();
    }

    @Test
    void unsupportedKeyDoesNotPreventRotation() {
        Issuer old = new Issuer("old");
        Issuer fresh = new Issuer("fresh");
        open(old);
        String unsupported = "{\"kty\":\"EC\",\"crv\":\"BP-256\",\"x\":\"AQ\",\"y\":\"AQ\"}";
        published = "{\"keys\":[" + unsupported + "," + fresh.key().toPublicJWK() + "]}";
        host.simulation().runFor(Duration.ofSeconds(70));
        assertThat(knows(old.token("alice"))).isFalse();
        assertThat(knows(fresh.token("alice"))).isTrue();
    }
}
