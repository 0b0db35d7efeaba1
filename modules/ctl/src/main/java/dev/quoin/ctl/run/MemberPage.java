package dev.quoin.ctl.run;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.quoin.ctl.client.Endpoint;
import dev.quoin.ctl.client.TlsException;
import dev.quoin.ctl.client.WebTls;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;

/** Reads an HTTP page at a member's client URL. */
public final class MemberPage {
    private MemberPage() {}

    /** Returns the beginning of a page, or an empty string if the page cannot be read. */
    public static String read(Run run, String clientUrl, String path, int maxBytes) {
        Endpoint endpoint = Endpoint.of(clientUrl);
        if (endpoint.socket()) {
            return "";
        }
        boolean secure = endpoint.security() == Endpoint.Security.REQUIRED
                || (endpoint.security() == Endpoint.Security.OPTIONAL
                        && run.config().tls().isWanted());
        try {
            return read(run, URI.create((secure ? "https://" : "http://") + endpoint.address() + path), maxBytes);
        } catch (IOException | TlsException | IllegalArgumentException e) {
            return "";
        }
    }

    private static String read(Run run, URI url, int maxBytes) throws IOException, TlsException {
        HttpURLConnection connection =
                WebTls.open(url, run.config().tls(), run.flags().duration("command-timeout"));
        try (InputStream body = connection.getInputStream()) {
            return new String(body.readNBytes(maxBytes), ISO_8859_1);
        } finally {
            connection.disconnect();
        }
    }
}
