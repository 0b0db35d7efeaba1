package dev.quoin.auth.tls.check;

import java.security.cert.CertPathValidatorException;
import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.PKIXCertPathChecker;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the extended key usage for client or server authentication. As in Go, every certificate in the chain must
 * permit the usage, including the CA's, so a CA that is restricted to servers cannot certify clients. A certificate
 * without the extension permits every usage.
 */
final class Purpose extends PKIXCertPathChecker {
    static final Purpose CLIENT = new Purpose("1.3.6.1.5.5.7.3.2");
    static final Purpose SERVER = new Purpose("1.3.6.1.5.5.7.3.1");
    private static final String ANY = "2.5.29.37.0";

    private final String use;

    private Purpose(String use) {
        this.use = use;
    }

    boolean isAllowedBy(X509Certificate certificate) {
        try {
            List<String> uses = certificate.getExtendedKeyUsage();
            return uses == null || uses.contains(use) || uses.contains(ANY);
        } catch (CertificateParsingException e) {
            return false;
        }
    }

    @Override
    public void init(boolean forward) {
        // Stateless: each certificate is checked independently.
    }

    @Override
    public boolean isForwardCheckingSupported() {
        return true;
    }

    @Override
    public @Nullable Set<String> getSupportedExtensions() {
        return null;
    }

    @Override
    public void check(Certificate certificate, Collection<String> unresolved) throws CertPathValidatorException {
        if (certificate instanceof X509Certificate x509 && !isAllowedBy(x509)) {
            throw new CertPathValidatorException(refusal(x509));
        }
    }

    static String refusal(X509Certificate certificate) {
        return "extended key usage does not permit this use of the certificate of "
                + certificate.getSubjectX500Principal();
    }
}
