package com.example.ldap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.auth.AuthProvider;
import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.Identity;
import dev.quoin.testkit.auth.AuthProviderConformance;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the conformance kit against a real server. Install it with {@code apt-get install slapd}. */
class LdapConformanceTest extends AuthProviderConformance {
    private static Slapd server;
    /** Accepts connections, and never responds. */
    private static ServerSocket silent;

    @BeforeAll
    static void startServers(@TempDir Path directory) throws Exception {
        silent = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"));
        server = Slapd.start(directory);
    }

    @AfterAll
    static void stopServers() throws Exception {
        silent.close();
        if (server != null) {
            server.close();
        }
    }

    @Override
    public AuthProvider provider() {
        return new LdapProvider();
    }

    @Override
    public Map<String, String> configuration(Path folder) {
        return valid();
    }

    @Override
    public Map<String, String> passwords(Path folder) {
        return Map.of("ann", "open-sesame", "lee, (b*)", "swordfish");
    }

    @Override
    public Optional<Map<String, String>> unavailable(Path folder) {
        return Optional.of(with("url", "ldaps://127.0.0.1:" + silent.getLocalPort()));
    }

    @Override
    public Map<Map<String, String>, String> mistakes(Path folder) {
        return Map.of(
                with("url", "ldap://directory.invalid"), "url must be ldaps",
                with("users", "people"), "users is not",
                with("ca-file", folder + "/missing"), "ca-file");
    }

    @Test
    void reportsGroups() {
        assertThat(logIn(valid(), "ANN", "open-sesame").groups()).containsExactly("dev");
        assertThat(logIn(valid(), "lee, (b*)", "swordfish").groups()).isEmpty();
    }

    @Test
    void refusesEmptyPasswordThatServerWouldAccept() {
        assertThat(logIn(valid(), "ann", "").isKnown()).isFalse();
    }

    @Test
    void verifiesAuthorityAndHostName() {
        assertThatThrownBy(() -> logIn(with("ca-file", ""), "ann", "open-sesame"))
                .hasMessageContaining("PKIX");
        assertThatThrownBy(() -> logIn(with("url", "ldaps://localhost:" + server.port()), "ann", "open-sesame"))
                .hasMessageContaining("Hostname verification failed");
    }

    private Identity logIn(Map<String, String> configuration, String name, String password) {
        try (Authenticator opened = provider().open(provider().configSpec().read(configuration), null)) {
            return opened.passwordCheck()
                    .orElseThrow()
                    .check(name, password, Duration.ofSeconds(30))
                    .toCompletableFuture()
                    .join();
        }
    }

    private static Map<String, String> valid() {
        return Map.of(
                "url",
                "ldaps://127.0.0.1:" + server.port(),
                "ca-file",
                server.caFile().toString(),
                "users",
                "ou=people,o=test",
                "groups",
                "ou=groups,o=test");
    }

    private static Map<String, String> with(String key, String value) {
        Map<String, String> changed = new HashMap<>(valid());
        changed.put(key, value);
        return changed;
    }
}
