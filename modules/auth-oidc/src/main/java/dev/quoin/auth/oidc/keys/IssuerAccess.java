package dev.quoin.auth.oidc.keys;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import org.jspecify.annotations.Nullable;

/**
 * The files for requests to the issuer. They are read for each request, because Kubernetes rotates them.
 *
 * @param caFile the CAs that replace the system's, or an empty string
 * @param tokenFile a bearer token, or an empty string
 */
public record IssuerAccess(String caFile, String tokenFile) {
    /** Withholds the token from a URL outside the issuer's origin, unless the CA file authenticates its server. */
    IssuerAccess forDiscovered(String issuer, String url) {
        boolean isPinned = !caFile.isEmpty() && url.startsWith("https://");
        return isPinned || origin(url).equalsIgnoreCase(origin(issuer)) ? this : new IssuerAccess(caFile, "");
    }

    /** Withholds the token after a redirect to another origin. */
    IssuerAccess forRedirect(String from, String to) {
        return origin(from).equalsIgnoreCase(origin(to)) ? this : new IssuerAccess(caFile, "");
    }

    private static String origin(String url) {
        return url.replaceFirst("^(\\w+://[^/?#]*).*", "$1").replaceFirst("^(https:.*):443$", "$1");
    }

    /** Returns the trusted CAs, or null for the system's. */
    public @Nullable KeyStore authorities() throws KeysException {
        if (caFile.isEmpty()) {
            return null;
        }
        try (InputStream in = Files.newInputStream(Path.of(caFile))) {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (Certificate certificate :
                    CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                store.setCertificateEntry("ca-" + store.size(), certificate);
            }
            if (store.size() == 0) {
                throw new KeysException(caFile, "holds no certificate");
            }
            return store;
        } catch (IOException | GeneralSecurityException | InvalidPathException e) {
            throw new KeysException(
                    caFile,
                    "cannot be read as PEM certificates: " + e.getClass().getSimpleName());
        }
    }

    /** Returns the bearer token, or null if there is none. */
    public @Nullable String token() throws KeysException {
        if (tokenFile.isEmpty()) {
            return null;
        }
        String token = new KeyFile(Path.of(tokenFile)).text().strip();
        // The HTTP client would quote an invalid header in its exception.
        if (!token.matches("\\p{Graph}+")) {
            throw new KeysException(tokenFile, "must hold one token");
        }
        return token;
    }
}
