package dev.quoin.testkit.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.Identity;
import dev.quoin.testkit.rule.Rule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** Tests the checks that ask a server. */
@Rule("A check must return the user of valid credentials, and the anonymous identity for all others.")
interface CheckCases extends AuthCases {
    /** The timeout of a check that should succeed. */
    Duration CHECK_TIMEOUT = Duration.ofSeconds(20);

    @Test
    default void passwordCheckAcceptsOnlyCorrectPasswords() throws Exception {
        Map<String, String> passwords = harness().subject().passwords(harness().folder());
        assertThat(!passwords.isEmpty())
                .as("passwords() has entries exactly if there is a passwordCheck()")
                .isEqualTo(harness().authenticator().passwordCheck().isPresent());
        for (Map.Entry<String, String> login : passwords.entrySet()) {
            String name = login.getKey();
            String password = login.getValue();
            assertThat(userOf(name, password)).isEqualTo(name);
            for (String wrong : List.of("q" + password, "*", " ")) {
                assertThat(userOf(name, wrong))
                        .as("%s with a wrong password", name)
                        .isEmpty();
            }
            for (String other :
                    List.of("qqqq" + name, "*", name + "*", name + ")(a=*", name + ",", name + "' --", "\\")) {
                assertThat(userOf(other, password)).as("the name %s", other).isEmpty();
            }
        }
    }

    @Test
    @Rule("A check must return the same name for all spellings that the server accepts.")
    default void passwordCheckReturnsCanonicalName() throws Exception {
        for (Map.Entry<String, String> login :
                harness().subject().passwords(harness().folder()).entrySet()) {
            String name = login.getKey();
            for (String spelling : List.of(name.toUpperCase(Locale.ROOT), name + " ")) {
                assertThat(userOf(spelling, login.getValue())).isIn("", name);
            }
        }
    }

    @Test
    default void tokenCheckAcceptsOnlyIssuedTokens() throws Exception {
        List<String> forged =
                new ArrayList<>(harness().authenticator().tokenCheck().isPresent() ? IdentityCases.GARBAGE : List.of());
        // A member refuses these itself.
        forged.removeIf(token -> token.isEmpty() || token.length() > 16 << 10);
        for (Map.Entry<String, String> issued :
                harness().subject().checkedTokens(harness().folder()).entrySet()) {
            assertThat(userOf(issued.getKey())).isEqualTo(issued.getValue());
            forged.addAll(List.of(issued.getKey() + "qqqq", issued.getKey().substring(1)));
        }
        for (String token : forged) {
            assertThat(userOf(token)).as("the user of %s", token).isEmpty();
        }
    }

    @Test
    @Rule("If the server is unavailable, open must succeed, and a check must fail in time, without quoting a secret.")
    default void checksFailWhileServerIsUnavailable() throws Exception {
        Map<String, String> passwords = harness().subject().passwords(harness().folder());
        Map<String, String> tokens = harness().subject().checkedTokens(harness().folder());
        if (passwords.isEmpty() && tokens.isEmpty()) {
            return;
        }
        Optional<Map<String, String>> configuration =
                harness().subject().unavailable(harness().folder());
        Assumptions.assumeTrue(configuration.isPresent(), "an outage was not checked, because unavailable() is empty");
        Duration timeout = Duration.ofMillis(200);
        try (Authenticator opened = harness().open(configuration.orElseThrow())) {
            passwords.forEach((name, password) -> requireFailure(
                    password, () -> opened.passwordCheck().orElseThrow().check(name, password, timeout)));
            tokens.keySet()
                    .forEach(token -> requireFailure(
                            token, () -> opened.tokenCheck().orElseThrow().check(token, timeout)));
        }
    }

    private void requireFailure(String secret, Supplier<CompletionStage<Identity>> check) {
        var failure =
                Assertions.assertThatThrownBy(() -> harness().await(check)).isInstanceOf(ExecutionException.class);
        if (secret.length() >= SecretCases.MIN_SECRET_LENGTH) {
            failure.hasMessageNotContaining(secret);
        }
    }

    private String userOf(String name, String password) throws Exception {
        return harness()
                .await(() -> harness().passwordCheck().check(name, password, CHECK_TIMEOUT))
                .name();
    }

    private String userOf(String token) throws Exception {
        return harness()
                .await(() -> harness().tokenCheck().check(token, CHECK_TIMEOUT))
                .name();
    }
}
