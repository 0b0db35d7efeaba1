package dev.quoin.api.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UrlAuthorityTest {
    @ParameterizedTest
    @CsvSource({
        "http://app_etcd:2380, app_etcd, 2380",
        "https://user:secret@etcd.1.3xk:1/path, etcd.1.3xk, 1",
        "http://app_etcd, app_etcd, -1",
        "http://[::1]:2380, ::1, 2380",
        "http://:2380, '', -1",
        "http://a_b:port, '', -1",
        "unix:///run/a, '', -1",
    })
    void readsHostAndPort(URI url, String host, int port) {
        assertThat(UrlAuthority.host(url)).isEqualTo(host);
        assertThat(UrlAuthority.port(url)).isEqualTo(port);
    }
}
