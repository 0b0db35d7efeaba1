package dev.quoin.core.auth.token;

import dev.quoin.api.internal.PemBlock;
import dev.quoin.api.internal.Pkcs8;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;

/**
 * One object of a PEM file: a key or a certificate.
 *
 * @param type the label of the first line, such as {@code PRIVATE KEY}
 * @param der the decoded bytes
 */
record Pem(String type, byte[] der) {
    /** Reads the first object of a file. */
    static Pem parse(byte[] content) throws GeneralSecurityException {
        return parseAll(content).getFirst();
    }

    /** Reads all objects of a file, which must contain at least one. Skips headers and the EC parameters section. */
    static List<Pem> parseAll(byte[] content) throws GeneralSecurityException {
        List<Pem> all = new ArrayList<>();
        for (PemBlock block : PemBlock.parse(content)) {
            if (!block.label().equals("EC PARAMETERS")) {
                all.add(new Pem(block.label(), block.bytes()));
            }
        }
        if (all.isEmpty()) {
            throw new GeneralSecurityException("not a PEM file, or its base64 data is invalid");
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
     * @param algorithm the encoded algorithm identifier. It is needed for keys in PKCS #1 or SEC 1 format, which do not
     *     include one
     */
    PrivateKey privateKey(KeyFactory keys, byte[] algorithm) throws GeneralSecurityException {
        return switch (type) {
            case "PRIVATE KEY" -> keys.generatePrivate(new PKCS8EncodedKeySpec(der));
            case "RSA PRIVATE KEY", "EC PRIVATE KEY" ->
                keys.generatePrivate(new PKCS8EncodedKeySpec(Pkcs8.of(algorithm, der)));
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
