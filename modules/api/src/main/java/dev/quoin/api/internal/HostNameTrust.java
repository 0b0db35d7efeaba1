package dev.quoin.api.internal;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Keeps released plugins linking.
 *
 * @deprecated use the class of this name in {@code dev.quoin.api.support}
 */
@Deprecated
public final class HostNameTrust extends dev.quoin.api.support.HostNameTrust {
    public HostNameTrust(X509ExtendedTrustManager authorities) {
        super(authorities);
    }

    public static HostNameTrust of(@Nullable KeyStore authorities) throws GeneralSecurityException {
        return new HostNameTrust(dev.quoin.api.support.HostNameTrust.of(authorities));
    }
}
