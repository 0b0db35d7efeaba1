package dev.quoin.tests.security.tls;

import dev.quoin.testkit.auth.Authority;
import dev.quoin.testkit.auth.CertificateRequest;
import dev.quoin.testkit.auth.IssuedCertificate;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/** The certificates that a member must refuse, both from a peer that dials it and from a peer that it dials. */
final class BadPeers {
    private BadPeers() {}

    /**
     * Returns a modifiable map from the logged reason to the certificate.
     *
     * @param otherDirection restricts a certificate to the direction in which it is not used
     */
    static Map<String, IssuedCertificate> of(
            Authority authority, IssuedCertificate revoked, UnaryOperator<CertificateRequest> otherDirection) {
        Map<String, IssuedCertificate> bad = new LinkedHashMap<>();
        bad.put("x509: certificate signed by unknown authority", SecureMembers.member(Authority.named("other")));
        bad.put(
                "x509: certificate has expired or is not yet valid",
                peer(authority, "127.0.0.1").expired().issue());
        bad.put(
                "transport: certificate serial "
                        + revoked.certificate().getSerialNumber().toString(16) + " revoked",
                revoked);
        bad.put(
                "common name \"stranger\" is not allowed",
                authority.certificate("stranger").hosts("127.0.0.1").issue());
        bad.put(
                "x509: certificate specifies an incompatible key usage",
                otherDirection.apply(peer(authority, "127.0.0.1")).issue());
        bad.put(
                "x509: certificate is valid for 192.0.2.1, not 127.0.0.1",
                peer(authority, "192.0.2.1").issue());
        return bad;
    }

    private static CertificateRequest peer(Authority authority, String host) {
        return authority.certificate(SecureMembers.PEER_NAME).hosts(host);
    }
}
