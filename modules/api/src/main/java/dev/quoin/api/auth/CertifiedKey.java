package dev.quoin.api.auth;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLException;

/**
 * A private key and its certificate chain.
 *
 * @param chain the leaf certificate, followed by the certificates to present with it; never empty. As in etcd, those
 *     may be in any order, repeated or unrelated.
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

    /**
     * Returns key managers that present the chain unchanged. Use them instead of the JDK's default key store, PKCS12,
     * which accepts only one ordered chain without duplicates.
     *
     * <p>Thread: any. Blocks: no.
     */
    public KeyManagerFactory keyManagers() throws SSLException {
        try {
            char[] noPassword = {};
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            store.setKeyEntry("own", key, noPassword, chain.toArray(new X509Certificate[0]));
            KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(store, noPassword);
            return AnyIssuerKeyManager.wrap(factory);
        } catch (GeneralSecurityException | IOException e) {
            throw new SSLException("cannot use the private key: " + e.getMessage(), e);
        }
    }

    /** Returns a description that omits the private key. */
    @Override
    public String toString() {
        return "CertifiedKey[" + chain.getFirst().getSubjectX500Principal() + "]";
    }
}
