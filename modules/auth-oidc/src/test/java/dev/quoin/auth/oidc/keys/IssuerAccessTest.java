package dev.quoin.auth.oidc.keys;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which discovered URLs get the member's bearer token. */
final class IssuerAccessTest {
    @ParameterizedTest
    @CsvSource({
        "'', https://issuer.test/keys, token",
        "'', https://issuer.test:443/keys, token",
        "'', https://issuer.test:8443/keys, ''",
        "'', https://issuer.test.other.test/keys, ''",
        "'', https://issuer.test@other.test/keys, ''",
        "ca, https://other.test/keys, token",
        "ca, http://issuer.test/keys, ''"
    })
    void otherOriginNeedsPinnedAuthority(String caFile, String url, String tokenFile) {
        assertThat(new IssuerAccess(caFile, "token").forDiscovered("https://issuer.test/realm", url))
                .isEqualTo(new IssuerAccess(caFile, tokenFile));
    }
}
