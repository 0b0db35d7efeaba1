package dev.quoin.ctl.command.migrate;

import dev.quoin.api.transport.UrlAuthority;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Inspects a member's peer certificate. Established connections keep working after the certificate expires, so a
 * cluster can look healthy even though a member could not reconnect after a restart.
 */
final class PeerCertificate implements X509TrustManager {
    private static final int TIMEOUT_MILLIS = 2000;

    private @Nullable X509Certificate shown;

    private PeerCertificate() {}

    /**
     * Returns an error message if the certificate at a URL is outside its validity period. Returns empty if the
     * certificate is within that period or cannot be fetched.
     */
    static Optional<String> fault(String url, Instant now) {
        X509Certificate certificate = url.startsWith("https:") ? at(url) : null;
        if (certificate == null) {
            return Optional.empty();
        }
        Instant from = certificate.getNotBefore().toInstant();
        Instant until = certificate.getNotAfter().toInstant();
        return now.isBefore(from) || now.isAfter(until)
                ? Optional.of(
                        "the certificate at " + url + " is valid from " + from + " until " + until + ": renew it first")
                : Optional.empty();
    }

    private static @Nullable X509Certificate at(String url) {
        PeerCertificate observer = new PeerCertificate();
        try {
            observer.beginHandshake(URI.create(url));
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            // Ignore the failure. The handshake is expected to fail, because this trust manager records the certificate
            // and then rejects it. The peer port may also be unreachable, which is normal because operators often have
            // no access to that port.
        }
        return observer.shown;
    }

    private void beginHandshake(URI url) throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {this}, null);
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket()) {
            socket.connect(new InetSocketAddress(UrlAuthority.host(url), UrlAuthority.port(url)), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.startHandshake();
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        shown = chain[0];
        throw new CertificateException("the certificate is only inspected, not trusted");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw new CertificateException("the certificate is only inspected, not trusted");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
