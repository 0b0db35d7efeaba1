package dev.quoin.auth.tls.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.support.EtcdTrust;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the outdated forms of a server's host name, with and without {@code --tls-accept-legacy}. */
final class LegacyHostNamesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # common name and more | DNS name    | the root permits | host       | accepted
            m1.example             |             |                  | m1.example | true
            M1.example,O=site      |             |                  | m1.example | true
            *.example              |             |                  | m1.example | true
            member                 | m1.example. |                  | m1.example | true
            m1.example             |             | example          | m1.example | true
            m1.example             |             | test             | m1.example | false
            m1.example             | m2.example  |                  | m1.example | false
            m2.example             |             |                  | m1.example | false
            m1.example,CN=a b      |             |                  | m1.example | false
            m,O=a\\,CN\\=m1.example |            |                  | m1.example | false
            192.0.2.1              |             |                  | 192.0.2.1  | false
            """)
    void flagAcceptsNameThatItsCasMayCertify(
            String subject, String dnsName, String permitted, String host, boolean accepted) throws Exception {
        Draft root = new Draft("root", 1).authority();
        if (permitted != null) {
            GeneralSubtree[] subtrees = {new GeneralSubtree(new GeneralName(GeneralName.dNSName, permitted))};
            root.with(Extension.nameConstraints, new NameConstraints(subtrees, null));
        }
        Draft leaf = new Draft(subject, 2);
        X509Certificate[] chain = {(dnsName == null ? leaf : leaf.hosts(dnsName)).signedBy(root)};
        List<X509Certificate> authorities = List.of(root.signedBy(root));
        SSLEngine engine = SSLContext.getDefault().createSSLEngine(host, 2380);
        SSLParameters parameters = new SSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(parameters);
        List<String> warnings = new ArrayList<>();
        EtcdTrust legacy = EtcdTrust.acceptingLegacy(authorities, warnings::add);

        assertThatThrownBy(() -> new EtcdTrust(authorities).checkServerTrusted(chain, "UNKNOWN", engine))
                .hasMessageContaining("not " + host)
                .matches(refusal -> refusal.getMessage().contains("--tls-accept-legacy") == accepted);
        if (accepted) {
            legacy.checkServerTrusted(chain, "UNKNOWN", engine);
            legacy.checkServerTrusted(chain, "UNKNOWN", engine);
        } else {
            assertThatThrownBy(() -> legacy.checkServerTrusted(chain, "UNKNOWN", engine))
                    .hasMessageContaining("not " + host);
        }
        assertThat(warnings).hasSize(accepted ? 1 : 0);
    }
}
