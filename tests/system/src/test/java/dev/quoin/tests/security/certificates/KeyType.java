package dev.quoin.tests.security.certificates;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A key algorithm and size. Keys are reused, because generating them would take most of a run. */
enum KeyType {
    RSA_2048("RSA", 2048),
    RSA_3072("RSA", 3072),
    P_256("EC", 256),
    P_384("EC", 384),
    P_521("EC", 521),
    ED25519("Ed25519", 255),
    ED448("Ed448", 448);

    private static final Map<String, KeyPair> KEYS = new ConcurrentHashMap<>();

    final String algorithm;
    private final int bits;

    KeyType(String algorithm, int bits) {
        this.algorithm = algorithm;
        this.bits = bits;
    }

    boolean isUnusual() {
        return this == P_521 || algorithm.startsWith("Ed");
    }

    KeyPair of(String owner) {
        return KEYS.computeIfAbsent(this + owner, _ -> {
            try {
                KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
                generator.initialize(bits);
                return generator.generateKeyPair();
            } catch (GeneralSecurityException e) {
                throw new AssertionError(e);
            }
        });
    }
}
