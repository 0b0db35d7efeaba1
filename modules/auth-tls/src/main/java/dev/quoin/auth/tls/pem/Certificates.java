package dev.quoin.auth.tls.pem;

import dev.quoin.api.support.PemBlock;
import dev.quoin.auth.tls.config.Side.NamedFile;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;

/** Parses PEM certificates. */
public final class Certificates {
    private Certificates() {}

    /**
     * Returns the certificates in a file, in order.
     *
     * @throws BadFileException if the file has no certificate or a malformed one
     */
    public static List<X509Certificate> read(NamedFile file, byte[] bytes) throws BadFileException {
        List<X509Certificate> certificates = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (PemBlock block : PemBlock.parse(bytes)) {
            if (block.isCertificate()) {
                certificates.add(parse(file, block));
            } else {
                others.add(block.label());
            }
        }
        if (!certificates.isEmpty()) {
            return certificates;
        }
        throw new BadFileException(
                file,
                others.isEmpty()
                        ? "tls: failed to find any PEM data in certificate input"
                        : "tls: failed to find \"CERTIFICATE\" PEM block in certificate input after skipping PEM blocks of the following types: "
                                + others);
    }

    private static X509Certificate parse(NamedFile file, PemBlock block) throws BadFileException {
        try {
            return block.certificate();
        } catch (CertificateException e) {
            throw new BadFileException(file, "x509: malformed certificate: " + e.getMessage());
        }
    }
}
