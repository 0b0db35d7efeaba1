package dev.quoin.api.auth;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * A private key and its certificate chain.
 *
 * @param chain the leaf certificate, followed by each issuer in turn; never empty
 * @param key the private key of the leaf certificate
 */
public record CertifiedKey(List<X509Certificate> chain, PrivateKey key) {
    /** Copies the list. */
    public CertifiedKey {
        chain = List.copyOf(chain);
        if (chain.isEmpty()) {
            throw new IllegalArgumentException("no certificate");
        }
    }

    /** Returns a description that omits the private key. */
    @Override
    public String toString() {
        return "CertifiedKey[" + chain.getFirst().getSubjectX500Principal() + "]";
    }
}
