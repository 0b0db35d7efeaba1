package dev.quoin.api.support;

import dev.quoin.api.auth.Trust;
import java.net.IDN;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Verifies servers whose names the JDK rejects as illegal, such as {@code app_etcd}. For such a name, the wrapped trust
 * manager verifies the chain, and this class matches the name. The wrapped one makes every other decision alone.
 */
public final class HostNameTrust extends X509ExtendedTrustManager {
    /** grpc-java leaves the port in the host if it cannot parse the name. */
    private static final Pattern NAME = Pattern.compile("([\\w.~-]+?)\\.?(:\\d+)?");

    private final Supplier<X509ExtendedTrustManager> authorities;

    /** Wraps a trust manager. */
    public HostNameTrust(X509ExtendedTrustManager authorities) {
        this(() -> authorities);
    }

    private HostNameTrust(Supplier<X509ExtendedTrustManager> authorities) {
        this.authorities = authorities;
    }

    /**
     * Returns a trust manager for the system's CAs. It selects the valid ones in each handshake, so it keeps working
     * after a wrong clock has been corrected.
     */
    public static HostNameTrust system() {
        return new HostNameTrust(Trust::system);
    }

    /** Returns a trust manager for the CAs in a key store, or for the system's CAs if the store is null. */
    public static HostNameTrust of(@Nullable KeyStore authorities) throws GeneralSecurityException {
        if (authorities == null) {
            return system();
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(authorities);
        return new HostNameTrust((X509ExtendedTrustManager) factory.getTrustManagers()[0]);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, @Nullable SSLEngine engine)
            throws CertificateException {
        String name = engine == null ? null : rejectedName(engine.getPeerHost());
        if (name == null) {
            authorities.get().checkServerTrusted(chain, type, engine);
        } else {
            verify(chain, type, name);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, @Nullable Socket socket)
            throws CertificateException {
        SSLSession session = socket instanceof SSLSocket secure ? secure.getHandshakeSession() : null;
        String name = session == null ? null : rejectedName(session.getPeerHost());
        if (name == null) {
            authorities.get().checkServerTrusted(chain, type, socket);
        } else {
            verify(chain, type, name);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        authorities.get().checkServerTrusted(chain, type);
    }

    /** Returns the host's name if the JDK would reject it whatever the certificate says, and otherwise null. */
    private static @Nullable String rejectedName(@Nullable String host) {
        Matcher parts = NAME.matcher(host == null ? "" : host);
        if (!parts.matches()) {
            return null;
        }
        try {
            IDN.toASCII(parts.group(), IDN.USE_STD3_ASCII_RULES);
            return null;
        } catch (IllegalArgumentException illegal) {
            return parts.group(1);
        }
    }

    private void verify(X509Certificate[] chain, String type, String name) throws CertificateException {
        authorities.get().checkServerTrusted(chain, type);
        if (!HostNames.of(chain[0]).cover(name)) {
            // Callers recognize the JDK's wording.
            throw new CertificateException("No subject alternative DNS name matching " + name + " found.");
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        authorities.get().checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        authorities.get().checkClientTrusted(chain, type, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        authorities.get().checkClientTrusted(chain, type, engine);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.get().getAcceptedIssuers();
    }
}
