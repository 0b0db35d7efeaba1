package dev.quoin.api.support;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A block of a PEM file.
 *
 * @param label the text after {@code BEGIN}
 * @param encrypted true if the headers mark the block as encrypted
 * @param bytes the decoded content
 */
public record PemBlock(String label, boolean encrypted, byte[] bytes) {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----\\s*(.*?)-----END \\1-----", Pattern.DOTALL);

    /**
     * Matches the headers of a legacy encrypted key, and the empty line before the base64 data. The repetition is
     * possessive, because a greedy one uses stack for each line.
     */
    private static final Pattern HEADERS = Pattern.compile("^(?:[A-Za-z0-9-]+:[^\\n]*\\n)++\\s*");

    /** Returns the blocks of a file in order. As Go does, it skips other text and blocks with invalid base64. */
    public static List<PemBlock> parse(byte[] file) {
        List<PemBlock> blocks = new ArrayList<>();
        Matcher matcher = BLOCK.matcher(new String(file, StandardCharsets.ISO_8859_1));
        while (matcher.find()) {
            Matcher headers = HEADERS.matcher(matcher.group(2));
            boolean encrypted = headers.find() && headers.group().contains("ENCRYPTED");
            String base64 = headers.replaceFirst("").replaceAll("\\s", "");
            try {
                blocks.add(new PemBlock(
                        matcher.group(1), encrypted, Base64.getDecoder().decode(base64)));
            } catch (IllegalArgumentException e) {
                // Skip the invalid block. If the block was needed, the caller reports that a key or certificate is
                // missing.
            }
        }
        return blocks;
    }

    /** Returns true if the label marks the block as a certificate. */
    public boolean isCertificate() {
        return label.equals("CERTIFICATE");
    }

    /** Decodes the content as a certificate. */
    public X509Certificate certificate() throws CertificateException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        try {
            return (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(bytes));
        } catch (CertificateException e) {
            String reason = String.valueOf(e.getMessage());
            if (reason.contains("Empty issuer DN") || reason.contains("subject field is empty")) {
                throw new CertificateException(
                        reason + "; issue the certificate and its CA with a subject, such as a common name", e);
            }
            throw e;
        }
    }

    /** Omits the bytes, which may be secret. */
    @Override
    public String toString() {
        return "PemBlock[" + label + "]";
    }
}
