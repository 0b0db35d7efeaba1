package dev.quoin.testkit.auth;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A certificate and its key.
 *
 * @param issuers the intermediate certificates, nearest first, without the root
 */
public record IssuedCertificate(X509Certificate certificate, PrivateKey key, List<X509Certificate> issuers) {
    /** Copies the list. */
    public IssuedCertificate {
        issuers = List.copyOf(issuers);
    }

    /** Creates a certificate that was issued directly by the root CA. */
    public IssuedCertificate(X509Certificate certificate, PrivateKey key) {
        this(certificate, key, List.of());
    }

    /** Returns the chain to present: the certificate, followed by its issuers. */
    public X509Certificate[] chain() {
        return Stream.concat(Stream.of(certificate), issuers.stream()).toArray(X509Certificate[]::new);
    }

    /** Returns the chain in PEM format. */
    public String pem() {
        return Arrays.stream(chain()).map(PemText::of).collect(Collectors.joining());
    }

    /** Returns the private key in PEM format. */
    public String keyPem() {
        return PemText.of(key);
    }

    /** Writes the chain and the key into a directory, as {@code name.crt} and {@code name.key}. */
    public IssuedCertificate write(Path folder, String name) throws IOException {
        Files.writeString(folder.resolve(name + ".crt"), pem());
        Files.writeString(folder.resolve(name + ".key"), keyPem());
        return this;
    }
}
