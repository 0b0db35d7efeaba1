package dev.quoin.tests.harness;

import dev.quoin.testkit.auth.Authority;
import dev.quoin.testkit.auth.IssuedCertificate;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Creates TLS contexts and performs handshakes for tests, with or without a client certificate. */
public final class Handshake {
    private static final int TIMEOUT_MILLIS = 30_000;

    /** The HTTP/2 client connection preface. */
    private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    private Handshake() {}

    /**
     * Creates a TLS context for a gRPC client.
     *
     * @param shown the client certificate, or null for none
     */
    public static SslContext grpc(@Nullable IssuedCertificate shown, Authority... trusted) {
        X509Certificate[] authorities = new X509Certificate[trusted.length];
        for (int i = 0; i < trusted.length; i++) {
            authorities[i] = trusted[i].certificate();
        }
        SslContextBuilder builder = GrpcSslContexts.forClient().trustManager(authorities);
        if (shown != null) {
            builder.keyManager(new FixedCertificate(shown));
        }
        try {
            return builder.build();
        } catch (SSLException e) {
            throw new AssertionError(e);
        }
    }

    /**
     * Returns true if the server on a loopback port accepts the client certificate.
     *
     * <p>With TLS 1.3, the server validates the certificate only after the client has completed its side of the
     * handshake. This method therefore sends the HTTP/2 preface and waits for the first bytes from the server.
     */
    public static boolean isAccepted(int port, IssuedCertificate shown, Authority trusted) {
        try (SSLSocket socket =
                (SSLSocket) context(shown, trusted).getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.startHandshake();
            socket.getOutputStream().write(PREFACE);
            return socket.getInputStream().read() >= 0;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Creates a JDK TLS context.
     *
     * @param shown the certificate to present, or null for none
     */
    public static SSLContext context(@Nullable IssuedCertificate shown, Authority trusted) {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setCertificateEntry("ca", trusted.certificate());
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(store);
            KeyManager[] keys = shown == null ? new KeyManager[0] : new KeyManager[] {new FixedCertificate(shown)};
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new AssertionError(e);
        }
    }
}
