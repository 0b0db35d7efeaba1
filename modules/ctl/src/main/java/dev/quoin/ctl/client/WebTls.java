package dev.quoin.ctl.client;

import dev.quoin.ctl.text.Reason;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Duration;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Applies the TLS settings to Java's HTTP client, which fetches metrics. */
public final class WebTls {
    private WebTls() {}

    /** Prepares a GET request. The JDK's newer HTTP client would reject a host name with an underscore. */
    public static HttpURLConnection open(URI url, TlsConfig config, Duration timeout) throws IOException, TlsException {
        HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection(Proxy.NO_PROXY);
        if (connection instanceof HttpsURLConnection https) {
            https.setSSLSocketFactory(context(config).getSocketFactory());
        }
        int millis = Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
        connection.setConnectTimeout(millis);
        connection.setReadTimeout(millis);
        connection.setInstanceFollowRedirects(false);
        return connection;
    }

    private static SSLContext context(TlsConfig config) throws TlsException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys(config), new TrustManager[] {Tls.trust(config)}, null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new TlsException("tls: " + Reason.of(e));
        }
    }

    private static KeyManager[] keys(TlsConfig config) throws IOException, TlsException {
        KeyManagerFactory keys = Tls.keys(config);
        return keys == null ? new KeyManager[0] : keys.getKeyManagers();
    }
}
