package dev.quoin.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.auth.AuthContext;
import dev.quoin.api.auth.AuthProvider;
import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.Credentials;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.auth.PasswordCheck;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.api.auth.TokenCheck;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.testkit.host.SimHost;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;

/** Tests how the checks of providers are isolated from the member and from each other. */
class AuthenticatorsTest {
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Identity ROOT = new Identity("root", Identity.TOKEN, Set.of("root"));
    private static final TokenCheck ACCEPTS = (_, _) -> CompletableFuture.completedFuture(ROOT);

    private final CompletableFuture<Identity> released = new CompletableFuture<>();
    /** Ignores its timeout and interrupts. */
    private final TokenCheck blocks = (_, _) -> CompletableFuture.completedFuture(released.join());

    private record Plugin(String name, TokenCheck check, boolean hasPasswords) implements AuthProvider, Authenticator {
        @Override
        public String description() {
            return name;
        }

        @Override
        public ConfigSpec configSpec() {
            return ConfigSpec.builder().build();
        }

        @Override
        public Authenticator open(ConfigValues config, AuthContext context) {
            return this;
        }

        @Override
        public Optional<TlsMaterial> tls(Listener listener) {
            return Optional.empty();
        }

        @Override
        public Identity identify(Credentials credentials) {
            return "known".equals(credentials.token()) ? ROOT : Identity.anonymous();
        }

        @Override
        public Optional<TokenCheck> tokenCheck() {
            return Optional.of(check);
        }

        @Override
        public Optional<PasswordCheck> passwordCheck() {
            return hasPasswords
                    ? Optional.of((_, password, timeout) -> check.check(password, timeout))
                    : Optional.empty();
        }

        @Override
        public void close() {}
    }

    private static Authenticator open(AuthProvider... providers) {
        return Authenticators.open(
                List.of(providers),
                provider -> provider.configSpec().read(Map.of()),
                new AuthContext(SimHost.alone(1), Path.of("none"), List.of(), List.of()));
    }

    private static CompletableFuture<Identity> logIn(Authenticator opened, String password, Duration timeout) {
        return opened.passwordCheck()
                .orElseThrow()
                .check("ann", password, timeout)
                .toCompletableFuture();
    }

    @Test
    void serverCannotNameRootUserOrRole() {
        try (Authenticator opened = open(new Plugin("dir", ACCEPTS, true))) {
            assertThat(logIn(opened, "x", LONG).join())
                    .isEqualTo(new Identity("dir:root", Identity.TOKEN, Set.of("dir:root")));
            assertThat(opened.identify(new Credentials(Authenticator.Listener.CLIENT, List.of(), "known"))
                            .groups())
                    .containsExactly("dir:root");
        }
    }

    @Test
    void blockedProviderTimesOutAndDelaysNoOther() {
        try (Authenticator opened = open(new Plugin("slow", blocks, true), new Plugin("fast", ACCEPTS, false))) {
            for (int i = 0; i < 40; i++) {
                assertThat(opened.tokenCheck()
                                .orElseThrow()
                                .check("x", LONG)
                                .toCompletableFuture()
                                .join()
                                .name())
                        .isEqualTo("fast:root");
            }
            Assertions.assertThatThrownBy(logIn(opened, "x", Duration.ofMillis(20))::join)
                    .hasMessageContaining("the provider slow is unavailable");
        } finally {
            released.complete(ROOT);
        }
    }

    @Test
    void burstWaitsAndOverloadIsRefused() {
        try (Authenticator opened = open(new Plugin("slow", blocks, true))) {
            List<CompletableFuture<Identity>> logins = new ArrayList<>();
            for (int i = 0; i < 5000; i++) {
                logins.add(logIn(opened, "x", LONG));
            }
            released.complete(ROOT);
            assertThat(logins.getLast()).isCompletedExceptionally();
            assertThat(logins.subList(0, 3000)).allMatch(login -> login.join().isKnown());
            assertThat(logIn(opened, "x", LONG).join().isKnown()).isTrue();
        }
    }

    @Test
    void refusesSecondPasswordProvider() {
        Assertions.assertThatThrownBy(() -> open(new Plugin("a", ACCEPTS, true), new Plugin("b", ACCEPTS, true)))
                .hasMessageContaining("only one provider");
    }
}
