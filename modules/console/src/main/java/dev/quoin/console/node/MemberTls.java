package dev.quoin.console.node;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.CertifiedKey;
import dev.quoin.api.auth.TlsMaterial;
import java.io.IOException;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Builds the HTTP client for requests to other members, using the certificates of this member's client port. The HTTP
 * client is rebuilt when the certificates change. Thread-safe.
 */
final class MemberTls {
    private static final Duration CONNECT = Duration.ofSeconds(2);
    private static final long CLEAR_TEXT = -1;

    private final Authenticator authenticator;
    private @Nullable HttpClient client;
    private long version;
    private long peerVersion;

    MemberTls(Authenticator authenticator) {
        this.authenticator = authenticator;
    }

    synchronized HttpClient client() {
        TlsMaterial material = authenticator.tls(Authenticator.Listener.CLIENT).orElse(null);
        TlsMaterial peers = authenticator.tls(Authenticator.Listener.PEER).orElse(null);
        HttpClient known = client;
        if (known == null || version != versionOf(material) || peerVersion != versionOf(peers)) {
            known = make(material, peers);
            client = known;
            version = versionOf(material);
            peerVersion = versionOf(peers);
        }
        return known;
    }

    private static long versionOf(@Nullable TlsMaterial material) {
        return material == null ? CLEAR_TEXT : material.version();
    }

    private static HttpClient make(@Nullable TlsMaterial material, @Nullable TlsMaterial peers) {
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT);
        if (material == null) {
            return builder.build();
        }
        return builder.sslContext(context(material, trust(material, peers))).build();
    }

    /**
     * Returns the trust manager that verifies other members. The peer port's trust manager is ignored if that port has
     * no CA, as with {@code --peer-auto-tls}. A trust manager without a CA accepts any certificate, and a user's
     * credentials must not be sent to an unverified server.
     */
    static TrustManager trust(TlsMaterial material, @Nullable TlsMaterial peers) {
        return peers == null || peers.servers().getAcceptedIssuers().length == 0
                ? material.servers()
                : new EitherTrust(material.servers(), peers.servers());
    }

    private static SSLContext context(TlsMaterial material, TrustManager trust) {
        CertifiedKey own = material.dialling();
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            store.setKeyEntry("own", own.key(), new char[0], own.chain().toArray(X509Certificate[]::new));
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, new char[0]);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), new TrustManager[] {trust}, null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("this JVM cannot use the member's certificate", e);
        }
    }
}
