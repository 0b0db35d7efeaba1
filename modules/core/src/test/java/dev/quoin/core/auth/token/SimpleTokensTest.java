package dev.quoin.core.auth.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.config.ConfigException;
import dev.quoin.core.caller.Caller;
import dev.quoin.testkit.host.SimHost;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests the format and lifetime of simple tokens. */
class SimpleTokensTest {
    private final SimHost host = SimHost.alone(1);
    private final Tokens tokens =
            TokenOptions.parse("simple", Duration.ofSeconds(10)).open(host, host.random("token"), true);

    @Test
    void aTokenIsSixteenLettersAndTheIndexOfItsLogin() {
        String randomPart = tokens.generateRandomPart();
        assertThat(randomPart).matches("[a-zA-Z]{16}").isNotEqualTo(tokens.generateRandomPart());
        assertThat(tokens.assign("u", randomPart, 12)).isEqualTo(randomPart + ".12");
    }

    @Test
    void loginWithoutRandomPartCreatesNoToken() {
        assertThat(tokens.validate(tokens.assign("root", "", 12), 1)).isNull();
    }

    @Test
    void useRenewsTokenTtl() {
        String token = tokens.assign("u", tokens.generateRandomPart(), 12);
        for (int i = 0; i < 5; i++) {
            host.simulation().runFor(Duration.ofSeconds(9));
            assertThat(tokens.validate(token, i)).isEqualTo(Caller.of("u", i));
        }
        host.simulation().runFor(Duration.ofSeconds(11));
        assertThat(tokens.validate(token, 1)).isNull();
    }

    @Test
    void disablingAuthenticationInvalidatesAllTokens() {
        String token = tokens.assign("u", tokens.generateRandomPart(), 12);
        tokens.disabled();
        assertThat(tokens.validate(token, 1)).isNull();
        assertThat(tokens.validate(tokens.assign("u", "x", 13), 1)).isNull();
        tokens.enabled();
        assertThat(tokens.validate(token, 1)).isNull();
        assertThat(tokens.validate(tokens.assign("u", "x", 14), 1)).isNotNull();
    }

    @Test
    void readsRequiredIndexFromUnknownToken() {
        assertThat(tokens.requiredIndex("abc.77")).isEqualTo(77);
        assertThat(tokens.requiredIndex("abc")).isZero();
        assertThat(tokens.requiredIndex("abc.x")).isZero();
        assertThat(tokens.requiredIndex("")).isZero();
        assertThat(tokens.requiredIndex("abc.")).isZero();
        assertThat(tokens.requiredIndex(tokens.assign("u", "abc", 12))).isZero();
    }

    @Test
    void parsesFlagAsEtcdDoes() {
        assertThat(TokenOptions.parse("simple", Duration.ZERO).simpleTtl()).isEqualTo(Duration.ofMinutes(5));
        assertThat(TokenOptions.parse("", Duration.ZERO)
                        .open(host, host.random("x"), true)
                        .validate("x.1", 1))
                .isNull();
        assertRefused(
                "paper",
                "invalid value \"paper\" for --auth-token: not one of simple, jwt, or empty to disable tokens");
        assertRefused("jwt,ttl", "--auth-token: \"ttl\" is not of the form name=value");
        assertRefused("jwt,ttl=1s,ttl=2s", "--auth-token: ttl is given twice");
        assertRefused(
                "jwt,sign-method=XX1",
                "--auth-token: sign-method is \"XX1\", expected one of RS256, RS384, RS512, "
                        + "PS256, PS384, PS512, ES256, ES384, ES512, EdDSA, HS256, HS384, HS512");
        assertRefused(
                "jwt,sign-method=ES256,ttl=soon",
                "invalid value \"soon\" for --auth-token: not a duration such as 500ms or 1m30s");
    }

    private static void assertRefused(String flag, String line) {
        assertThatThrownBy(() -> TokenOptions.parse(flag, Duration.ZERO))
                .isInstanceOf(ConfigException.class)
                .hasMessage(line);
    }
}
