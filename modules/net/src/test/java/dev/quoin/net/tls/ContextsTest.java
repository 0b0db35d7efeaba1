package dev.quoin.net.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.auth.CertifiedKey;
import dev.quoin.api.auth.ClientCertificates;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.testkit.auth.Authority;
import dev.quoin.testkit.auth.IssuedCertificate;
import io.netty.handler.ssl.SslContext;
import java.util.List;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

class ContextsTest {
    private static final List<String> QUOIN = List.of("h2");
    private static final List<String> ETCD = List.of("http/1.1");

    private final Authority authority = Authority.named("ca");
    private final Contexts contexts =
            new Contexts((material, protocols) -> ContextMaker.client(material, protocols, true));

    @Test
    void reusesContextsWhenProtocolsAlternate() throws SSLException {
        TlsMaterial material = material(1);
        SslContext quoin = contexts.of(material, QUOIN);
        SslContext etcd = contexts.of(material, ETCD);

        assertThat(contexts.of(material, QUOIN)).isSameAs(quoin).isNotSameAs(etcd);
        assertThat(contexts.of(material, ETCD)).isSameAs(etcd);
    }

    @Test
    void renewalReplacesTheContextOfEveryProtocol() throws SSLException {
        TlsMaterial first = material(1);
        SslContext quoin = contexts.of(first, QUOIN);
        SslContext etcd = contexts.of(first, ETCD);
        TlsMaterial renewed = material(2);

        assertThat(contexts.of(renewed, QUOIN)).isNotSameAs(quoin);
        assertThat(contexts.of(renewed, ETCD)).isNotSameAs(etcd);
    }

    @Test
    void acceptsChainWithRepeatedAndUnrelatedCertificates() throws SSLException {
        IssuedCertificate own = authority.certificate("member").issue();
        CertifiedKey key = new CertifiedKey(
                List.of(own.certificate(), Authority.named("other").certificate(), own.certificate()), own.key());
        TlsMaterial material = TlsMaterial.of(key, List.of(authority.certificate()), ClientCertificates.NONE, 1);

        assertThat(contexts.of(material, QUOIN).isClient()).isTrue();
    }

    private TlsMaterial material(long version) {
        IssuedCertificate own = authority.certificate("member").issue();
        return TlsMaterial.of(
                new CertifiedKey(List.of(own.chain()), own.key()),
                List.of(authority.certificate()),
                ClientCertificates.NONE,
                version);
    }
}
