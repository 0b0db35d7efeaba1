package dev.quoin.core.auth.token;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One object of a PEM file: a key or a certificate.
 *
 * @param type the label of the first line, such as {@code PRIVATE KEY}
 * @param der the decoded bytes
 */
record Pem(String type, byte[] der) {
    private static final Pattern FORM =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----", Pattern.DOTALL);
    private static final Pattern HEADER = Pattern.compile("(?m)^[A-Za-z0-9-]+:.*$");

    /** Reads the first object of a file. */
    static Pem parse(byte[] content) throws GeneralSecurityException {
        return parseAll(content).getFirst();
    }

    /** Reads all objects of a file, which must contain at least one. Skips headers and the EC parameters section. */
    static List<Pem> parseAll(byte[] content) throws GeneralSecurityException {
        List<Pem> all = new ArrayList<>();
        Matcher found = FORM.matcher(new String(content, US_ASCII));
        while (found.find()) {
            if (!found.group(1).equals("EC PARAMETERS")) {
                String base64 = HEADER.matcher(found.group(2)).replaceAll("");
                try {
                    all.add(new Pem(found.group(1), Base64.getMimeDecoder().decode(base64)));
                } catch (IllegalArgumentException e) {
                    throw new GeneralSecurityException("invalid base64 in PEM file", e);
                }
            }
        }
        if (all.isEmpty()) {
            throw new GeneralSecurityException("not a PEM file");
        }
        return all;
    }

    boolean isCertificate() {
        return type.equals("CERTIFICATE");
    }

    PublicKey publicKey(KeyFactory keys) throws GeneralSecurityException {
        return switch (type) {
            case "PUBLIC KEY" -> keys.generatePublic(new X509EncodedKeySpec(der));
            case "CERTIFICATE" ->
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(der))
                        .getPublicKey();
            default ->
                throw new GeneralSecurityException("the PEM file contains a " + type + " instead of a PUBLIC KEY");
        };
    }

    /**
     * Returns the private key.
     *
     * @param algorithm the encoded algorithm identifier, for PKCS #1 and SEC 1, which do not include it
     */
    PrivateKey privateKey(KeyFactory keys, byte[] algorithm) throws GeneralSecurityException {
        return switch (type) {
            case "PRIVATE KEY" -> keys.generatePrivate(new PKCS8EncodedKeySpec(der));
            case "RSA PRIVATE KEY", "EC PRIVATE KEY" ->
                keys.generatePrivate(new PKCS8EncodedKeySpec(Der.privateKeyInfo(algorithm, der)));
            default ->
                throw new GeneralSecurityException("the PEM file contains a " + type + " instead of a PRIVATE KEY");
        };
    }

    /** Omits the bytes, which are secret. */
    @Override
    public String toString() {
        return "Pem[" + type + "]";
    }
}
