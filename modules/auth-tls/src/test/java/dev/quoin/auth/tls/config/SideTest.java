package dev.quoin.auth.tls.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.config.ConfigException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SideTest {
    @Test
    void supportsSeparateCertificateForOutgoingConnections() {
        Side clients =
                Side.clients(TlsKeys.spec().read(Map.of("client-cert-file", "c.pem", "client-key-file", "c.key")));
        assertThat(clients.dialling().certificate().path()).isEqualTo("c.pem");
        assertThat(clients.dialling().key().path()).isEqualTo("c.key");
        Side peers = Side.peers(TlsKeys.spec()
                .read(Map.of("peer-cert-file", "s.pem", "peer-key-file", "s.key", "peer-client-cert-file", "p.pem")));
        assertThatThrownBy(peers::check)
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("--peer-client-cert-file");
    }

    @Test
    void verifiesPeerAddressUnlessDisabled() {
        assertThat(Side.peers(TlsKeys.spec().read(Map.of())).checkOrigin()).isTrue();
        assertThat(Side.peers(TlsKeys.spec().read(Map.of("peer-skip-client-san-verification", "true")))
                        .checkOrigin())
                .isFalse();
    }
}
