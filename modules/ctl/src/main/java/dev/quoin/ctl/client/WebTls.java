package dev.quoin.ctl.client;

import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.text.Reason;
import java.io.IOException;
import java.security.GeneralSecurityException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Applies the TLS settings to Java's HTTP client, which fetches metrics. */
public final class WebTls {
    private WebTls() {}

    /** Returns a TLS context with the configured certificates. */
    public static SSLContext context(TlsConfig config) throws TlsException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys(config), trust(config), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new TlsException("tls: " + Reason.of(e));
        }
    }

    private static KeyManager[] keys(TlsConfig config) throws GeneralSecurityException, IOException, TlsException {
        if (config.certFile().isEmpty() || config.keyFile().isEmpty()) {
            return new KeyManager[0];
        }
        return Tls.keys(Pem.privateKey(Raw.text(config.keyFile())), Pem.certificates(Raw.text(config.certFile())))
                .getKeyManagers();
    }

    private static TrustManager @org.jspecify.annotations.Nullable [] trust(TlsConfig config)
            throws GeneralSecurityException, IOException, TlsException {
        if (config.skipVerify()) {
            return new TrustManager[] {new InsecureTrustManager()};
        }
        return config.caFile().isEmpty()
                ? null
                : Tls.trust(Raw.text(config.caFile())).getTrustManagers();
    }
}
