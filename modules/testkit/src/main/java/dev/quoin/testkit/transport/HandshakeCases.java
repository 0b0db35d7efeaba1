package dev.quoin.testkit.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.auth.ClientCertificates;
import dev.quoin.api.auth.TlsRules;
import dev.quoin.api.auth.TlsVersion;
import dev.quoin.api.config.ConfigException;
import dev.quoin.api.transport.TransportException;
import dev.quoin.testkit.auth.Authority;
import dev.quoin.testkit.auth.IssuedCertificate;
import dev.quoin.testkit.rule.Rule;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests TLS handshakes, which needs no client for the transport's protocol. */
public interface HandshakeCases {
    /** Returns the harness of the current test. */
    ListenerHarness listenerHarness();

    @Test
    @Rule("An https URL uses TLS, with the authenticator's material at the time of each handshake.")
    default void httpsServesTheCurrentCertificate() throws Exception {
        ListenerHarness harness = listenerHarness();
        InetSocketAddress address = harness.startTls(new TestApi(), ClientCertificates.NONE);
        harness.handshake(address, null);
        X509Certificate renewed = harness.configure(ClientCertificates.NONE, TlsRules.DEFAULT);
        assertThat(harness.handshake(address, null).getSession().getPeerCertificates())
                .startsWith(renewed);
    }

    @Test
    @Rule("A transport refuses an https URL if the authenticator has no TLS material.")
    default void httpsWithoutCertificateIsRefused() {
        assertThatThrownBy(() -> listenerHarness()
                        .open(new TestApi(), "https://127.0.0.1:0")
                        .start())
                .isInstanceOfAny(TransportException.class, ConfigException.class);
    }

    @Test
    @Rule("If client certificates are required, a handshake succeeds only with a trusted one.")
    default void requiredClientCertificateIsVerified() throws Exception {
        ListenerHarness harness = listenerHarness();
        InetSocketAddress address = harness.startTls(new TestApi(), ClientCertificates.REQUIRED);
        harness.handshake(address, harness.authority.certificate("alice").issue());
        assertThatThrownBy(() -> harness.handshake(address, null), "no certificate")
                .isInstanceOf(IOException.class);
        // A client presents only certificates whose issuer has a name that the server has asked for.
        IssuedCertificate forged = Authority.named("kit").certificate("alice").issue();
        assertThatThrownBy(() -> harness.handshake(address, forged), "a certificate of another CA")
                .isInstanceOf(IOException.class);
    }

    @Test
    @Rule("A transport accepts only the TLS versions that the material allows.")
    default void minimumTlsVersionIsEnforced() {
        ListenerHarness harness = listenerHarness();
        InetSocketAddress address = harness.startTls(new TestApi(), ClientCertificates.NONE);
        harness.configure(ClientCertificates.NONE, new TlsRules(TlsVersion.TLS_1_3, TlsVersion.TLS_1_3, List.of()));
        assertThatThrownBy(() -> harness.handshake(address, null)).isInstanceOf(IOException.class);
    }
}
