package dev.quoin.net.listen;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a TLS URL and a plaintext URL for the same port share one socket, which is bound with TLS. */
class SharedPlacesTest {
    private static final URI CLEAR = URI.create("http://LocalHost:2379");
    private static final URI TLS = URI.create("https://localhost:2379");
    private static final URI OTHER = URI.create("http://localhost:2380");
    private static final URI ANY = URI.create("http://localhost:0");

    private final SharedAddresses places = new SharedAddresses(List.of(CLEAR, TLS, OTHER, ANY));

    @Test
    void bindsSharedAddressWithTlsUrl() {
        assertThat(places.first(CLEAR)).isEqualTo(TLS);
        assertThat(places.first(TLS)).isEqualTo(TLS);
        assertThat(places.first(OTHER)).isEqualTo(OTHER);
    }

    @Test
    void servesPlaintextIfAnyUrlRequestsIt() {
        assertThat(places.hasClearText(TLS)).isTrue();
        assertThat(new SharedAddresses(List.of(TLS, OTHER)).hasClearText(TLS)).isFalse();
    }

    @Test
    void neverSharesEphemeralPort() {
        assertThat(SharedAddresses.of(ANY)).isNotEqualTo(SharedAddresses.of(ANY));
        assertThat(SharedAddresses.of(URI.create("unix://a.sock")))
                .isEqualTo(SharedAddresses.of(URI.create("unixs://a.sock")));
    }
}
