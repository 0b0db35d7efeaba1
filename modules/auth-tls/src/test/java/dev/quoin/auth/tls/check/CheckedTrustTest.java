package dev.quoin.auth.tls.check;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.testkit.auth.Authority;
import dev.quoin.testkit.auth.IssuedCertificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the extended key usage is enforced along the whole chain. */
final class CheckedTrustTest {
    private final Authority top = Authority.named("top");

    private static CheckedTrust in(X509Certificate... authorities) {
        return new CheckedTrust(List.of(authorities), new CertificateRules(List.of(), List.of(), Set.of()));
    }

    @Test
    void serverOnlyCaCannotCertifyClients() {
        IssuedCertificate shown = top.certificate("between")
                .forServers()
                .issueAuthority()
                .certificate("alice")
                .issue();
        CheckedTrust trust = in(top.certificate());
        assertThatCode(() -> trust.checkServerTrusted(shown.chain(), "ECDHE_ECDSA"))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> trust.checkClientTrusted(shown.chain(), "EC"))
                .isInstanceOf(CertificateException.class)
                .hasMessageContaining("x509: certificate specifies an incompatible key usage")
                .hasMessageContaining("CN=between");
    }

    @Test
    void clientOnlyCaCannotCertifyServers() {
        IssuedCertificate shown = top.certificate("between")
                .forClients()
                .issueAuthority()
                .certificate("member")
                .issue();
        CheckedTrust trust = in(top.certificate());
        assertThatCode(() -> trust.checkClientTrusted(shown.chain(), "EC")).doesNotThrowAnyException();
        assertThatThrownBy(() -> trust.checkServerTrusted(shown.chain(), "ECDHE_ECDSA"))
                .hasMessageContaining("x509: certificate specifies an incompatible key usage");
    }

    /**
     * As in Go, a CA certificate's key usage restriction applies even if the certificate is explicitly listed in the CA
     * file.
     */
    @Test
    void enforcesKeyUsageOfTrustAnchor() {
        Authority between = top.certificate("between").forServers().issueAuthority();
        X509Certificate[] shown = {between.certificate("alice").issue().certificate()};
        assertThatThrownBy(() -> in(between.certificate()).checkClientTrusted(shown, "EC"))
                .hasMessageContaining("x509: certificate specifies an incompatible key usage");
        assertThatCode(() -> in(between.certificate()).checkServerTrusted(shown, "ECDHE_ECDSA"))
                .doesNotThrowAnyException();
    }

    @Test
    void otherFailuresKeepTheirMessages() {
        X509Certificate[] stranger =
                Authority.named("other").certificate("alice").issue().chain();
        assertThatThrownBy(() -> in(top.certificate()).checkClientTrusted(stranger, "EC"))
                .hasMessageContaining("x509: certificate signed by unknown authority");
        X509Certificate[] late = top.certificate("alice").expired().issue().chain();
        assertThatThrownBy(() -> in(top.certificate()).checkClientTrusted(late, "EC"))
                .hasMessageContaining("x509: certificate has expired or is not yet valid");
    }

    @ParameterizedTest
    @ValueSource(strings = {"app_etcd", "APP_etcd.", "app_etcd:2379", "etcd.1:2379", "m_1.app_net"})
    void verifiesChainAndNameOfHostsThatJdkRejects(String host) throws Exception {
        String[] names = {"app_etcd", "etcd.1", "*.app_net"};
        SSLEngine engine = SSLContext.getDefault().createSSLEngine(host, 2379);
        SSLParameters parameters = new SSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(parameters);
        CheckedTrust trust = in(top.certificate());
        X509Certificate[] otherName =
                top.certificate("app_etcd").hosts("app-etcd", "app_net").issue().chain();
        X509Certificate[] otherCa =
                Authority.named("other").certificate("m").hosts(names).issue().chain();

        trust.checkServerTrusted(top.certificate("m").hosts(names).issue().chain(), "UNKNOWN", engine);
        assertThatThrownBy(() -> trust.checkServerTrusted(otherName, "UNKNOWN", engine))
                .hasMessageContaining("valid for app-etcd, app_net, not ");
        assertThatThrownBy(() -> trust.checkServerTrusted(otherCa, "UNKNOWN", engine))
                .hasMessageContaining("unknown authority");
    }
}
