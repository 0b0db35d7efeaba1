package dev.quoin.ctl.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.ctl.client.Endpoint.Security;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointTest {
    @ParameterizedTest
    @CsvSource({
        "http://h:1, h:1, NONE",
        "HTTP://h:1, h:1, NONE",
        "Https://h:1/, h:1, REQUIRED",
        "h:1, h:1, OPTIONAL",
        "[::1]:2, [::1]:2, OPTIONAL",
        "http:1, http:1, OPTIONAL"
    })
    void schemeIsCaseInsensitive(String text, String address, Security security) {
        Endpoint endpoint = Endpoint.of(text);
        assertThat(endpoint.address()).isEqualTo(address);
        assertThat(endpoint.security()).isEqualTo(security);
        assertThat(endpoint.socket()).isFalse();
        assertThat(endpoint.text()).isEqualTo(text);
    }

    @Test
    void preservesCaseOfSocketPath() {
        Endpoint endpoint = Endpoint.of("UNIXS:///Run/Quoin");
        assertThat(endpoint.socket()).isTrue();
        assertThat(endpoint.address()).isEqualTo("/Run/Quoin");
        assertThat(endpoint.security()).isEqualTo(Security.REQUIRED);
    }
}
