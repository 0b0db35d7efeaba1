package dev.quoin.tests.fuzz;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;

/**
 * Turns inputs into PEM files. The first byte selects a label, under which the other bytes are encoded, so that
 * mutations reach the DER parsers. If it selects no label, the other bytes are the file.
 */
public final class PemFiles {
    private static final List<String> LABELS =
            List.of("", "CERTIFICATE", "X509 CRL", "PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY", "PUBLIC KEY");

    private PemFiles() {}

    /** Returns an RSA, an ECDSA and an Ed25519 key pair. They are the same in every run, so that findings replay. */
    public static List<KeyPair> keys() throws GeneralSecurityException {
        SecureRandom random = SecureRandom.getInstance("SHA1PRNG");
        random.setSeed(1);
        return List.of(key("RSA", 2048, random), key("EC", 256, random), key("Ed25519", 255, random));
    }

    private static KeyPair key(String algorithm, int bits, SecureRandom random) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits, random);
        return generator.generateKeyPair();
    }

    /** Returns inputs with each encoding of the keys. */
    public static List<byte[]> seeds(List<KeyPair> keys) throws IOException {
        List<byte[]> seeds = new ArrayList<>();
        for (KeyPair pair : keys) {
            byte[] pkcs8 = pair.getPrivate().getEncoded();
            seeds.add(input("PRIVATE KEY", pkcs8));
            seeds.add(input("PUBLIC KEY", pair.getPublic().getEncoded()));
            String label = pair.getPublic().getAlgorithm() + " PRIVATE KEY";
            if (LABELS.contains(label)) {
                seeds.add(input(
                        label, PrivateKeyInfo.getInstance(pkcs8).getPrivateKey().getOctets()));
            }
        }
        return seeds;
    }

    static byte[] input(String label, byte[] content) {
        return Inputs.prefixed(LABELS.indexOf(label), content);
    }

    public static byte[] file(byte[] input) {
        String label = LABELS.get(Inputs.first(input) % LABELS.size());
        return label.isEmpty() ? Inputs.rest(input) : encode(label, Inputs.rest(input));
    }

    static byte[] encode(String label, byte[] der) {
        String body = Base64.getMimeEncoder().encodeToString(der);
        return Inputs.bytes("-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n");
    }
}
