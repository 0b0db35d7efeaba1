package dev.quoin.api.auth;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Creates trust managers that use the JDK's validation: the chain, validity periods, key usage and, for dialed servers,
 * the host name.
 */
public final class Trust {
    private Trust() {}

    /**
     * Returns a trust manager for the given CAs. It does not check the validity periods of the CA certificates
     * themselves, so the caller must omit expired CAs.
     *
     * <p>Thread: any. Blocks: no.
     *
     * @throws IllegalArgumentException if the list is empty
     */
    public static X509ExtendedTrustManager in(List<X509Certificate> authorities) {
        if (authorities.isEmpty()) {
            throw new IllegalArgumentException("the list of trusted CA certificates is empty");
        }
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (int i = 0; i < authorities.size(); i++) {
                store.setCertificateEntry("ca-" + i, authorities.get(i));
            }
            return judge(store);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("cannot create a trust store", e);
        }
    }

    /**
     * Returns a trust manager for the JDK's default CAs.
     *
     * <p>Thread: any. Blocks: while reading the trust store.
     */
    public static X509ExtendedTrustManager system() {
        try {
            return judge(null);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot load the JDK's default CA certificates", e);
        }
    }

    private static X509ExtendedTrustManager judge(@Nullable KeyStore store) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        for (TrustManager manager : factory.getTrustManagers()) {
            if (manager instanceof X509ExtendedTrustManager judge) {
                return judge;
            }
        }
        throw new GeneralSecurityException("no trust manager for X.509");
    }
}
