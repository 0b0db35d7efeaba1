package dev.quoin.console.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.auth.CertifiedKey;
import dev.quoin.api.auth.ClientCertificates;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.testkit.auth.Authority;
import dev.quoin.testkit.auth.IssuedCertificate;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;

class MemberTlsTest {
    private final Authority clients = Authority.named("clients");
    private final Authority members = Authority.named("members");

    private static TlsMaterial trusting(Authority authority) {
        IssuedCertificate own = authority.certificate("own").issue();
        return TlsMaterial.of(
                new CertifiedKey(List.of(own.chain()), own.key()),
                List.of(authority.certificate()),
                ClientCertificates.NONE,
                1);
    }

    private static void check(TlsMaterial own, TlsMaterial peers, Authority issuer) throws CertificateException {
        X509Certificate[] chain =
                issuer.certificate("other").hosts("127.0.0.1").issue().chain();
        ((X509TrustManager) MemberTls.trust(own, peers)).checkServerTrusted(chain, "UNKNOWN");
    }

    @Test
    void acceptsUnorderedChain() {
        IssuedCertificate own = members.certificate("own").issue();
        CertifiedKey key =
                new CertifiedKey(List.of(own.certificate(), clients.certificate(), members.certificate()), own.key());
        TlsMaterial material = TlsMaterial.of(key, List.of(members.certificate()), ClientCertificates.NONE, 1);
        assertThat(MemberTls.make(material, null)).isNotNull();
    }

    @Test
    void trustsAuthoritiesOfBothPorts() {
        TlsMaterial own = trusting(clients);
        TlsMaterial peers = trusting(members);
        assertThatCode(() -> check(own, peers, clients)).doesNotThrowAnyException();
        assertThatCode(() -> check(own, peers, members)).doesNotThrowAnyException();
        assertThatThrownBy(() -> check(own, peers, Authority.named("strangers")))
                .isInstanceOf(CertificateException.class);
    }

    @Test
    void ignoresPeerTrustWithoutAuthority() {
        TlsMaterial own = trusting(clients);
        TlsMaterial auto =
                new TlsMaterial(own.own(), own.own(), own.certificates(), new Anybody(), new Anybody(), own.rules(), 1);
        assertThat(MemberTls.trust(own, auto)).isSameAs(own.servers());
        assertThatThrownBy(() -> check(own, auto, members)).isInstanceOf(CertificateException.class);
    }

    private static final class Anybody extends X509ExtendedTrustManager {
        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
