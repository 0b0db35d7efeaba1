package dev.quoin.embedded;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The PEM files for a node's TLS listeners. The files are reloaded when they change.
 *
 * @param certificate the certificate presented to clients and peers, valid for {@code 127.0.0.1} and {@code localhost}
 * @param key the certificate's private key
 * @param authority the CA certificate used to verify peer certificates and, if they are required, client certificates
 * @param clientCertificates whether clients must present a certificate; if so, its common name is the user name
 */
public record QuoinTls(Path certificate, Path key, Path authority, boolean clientCertificates) {
    /** Creates a configuration that does not require client certificates. */
    public QuoinTls(Path certificate, Path key, Path authority) {
        this(certificate, key, authority, false);
    }

    List<String> flags(boolean peers) {
        List<String> flags = new ArrayList<>(List.of("--cert-file=" + certificate, "--key-file=" + key));
        if (clientCertificates) {
            flags.addAll(List.of("--trusted-ca-file=" + authority, "--client-cert-auth"));
        }
        if (peers) {
            flags.addAll(List.of(
                    "--peer-cert-file=" + certificate,
                    "--peer-key-file=" + key,
                    "--peer-trusted-ca-file=" + authority,
                    "--peer-client-cert-auth"));
        }
        return flags;
    }
}
