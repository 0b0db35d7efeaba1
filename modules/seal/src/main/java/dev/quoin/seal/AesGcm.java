package dev.quoin.seal;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * AES-256-GCM with one key. A nonce must never repeat, so each instance builds its nonces from 8 random bytes followed
 * by a counter. Uniqueness therefore does not depend on any state persisted by an earlier process.
 *
 * <p>The output is the nonce (12 bytes), the ciphertext and the tag (16 bytes). Thread-safe.
 */
final class AesGcm {
    private static final String CIPHER = "AES/GCM/NoPadding";
    private static final int NONCE_BYTES = 12;
    private static final int RANDOM_BYTES = 8;
    private static final int TAG_BYTES = 16;

    /** Number of bytes that encryption adds to the plaintext. */
    static final int ADDED_BYTES = NONCE_BYTES + TAG_BYTES;

    /** The source of the random part of the nonces. It is seeded by the operating system and is rarely called. */
    private static final SecureRandom RANDOM = new SecureRandom();

    private final SecretKeySpec key;
    /** Pool of ciphers, because creating one costs more than using it. */
    private final ConcurrentLinkedQueue<Cipher> idle = new ConcurrentLinkedQueue<>();

    private byte[] drawn = new byte[0];
    private int count;

    AesGcm(SecretKeySpec key) {
        this.key = key;
    }

    static byte[] random(int bytes) {
        byte[] random = new byte[bytes];
        RANDOM.nextBytes(random);
        return random;
    }

    private synchronized byte[] nonce() {
        if (count == 0) {
            drawn = random(RANDOM_BYTES);
        }
        byte[] nonce = Arrays.copyOf(drawn, NONCE_BYTES);
        for (int i = RANDOM_BYTES; i < NONCE_BYTES; i++) {
            nonce[i] = (byte) (count >>> (8 * (i - RANDOM_BYTES)));
        }
        count++;
        return nonce;
    }

    /**
     * Encrypts the plaintext.
     *
     * @param context associated data, which is authenticated but not stored; decryption needs the same bytes
     */
    byte[] seal(byte[] context, byte[] plain) {
        byte[] sealed = Arrays.copyOf(nonce(), NONCE_BYTES + plain.length + TAG_BYTES);
        Cipher cipher = take();
        try {
            cipher.init(Cipher.ENCRYPT_MODE, key, new GCMParameterSpec(TAG_BYTES * 8, sealed, 0, NONCE_BYTES));
            cipher.updateAAD(context);
            cipher.doFinal(plain, 0, plain.length, sealed, NONCE_BYTES);
            idle.add(cipher);
            return sealed;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot encrypt: " + e.getMessage(), e);
        }
    }

    /** Decrypts the bytes. Returns null if they fail authentication with this key and context. */
    byte @Nullable [] open(byte[] context, byte[] sealed) {
        if (sealed.length < NONCE_BYTES + TAG_BYTES) {
            return null;
        }
        Cipher cipher = take();
        try {
            cipher.init(Cipher.DECRYPT_MODE, key, new GCMParameterSpec(TAG_BYTES * 8, sealed, 0, NONCE_BYTES));
            cipher.updateAAD(context);
            byte[] plain = cipher.doFinal(sealed, NONCE_BYTES, sealed.length - NONCE_BYTES);
            idle.add(cipher);
            return plain;
        } catch (AEADBadTagException e) {
            return null;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot decrypt: " + e.getMessage(), e);
        }
    }

    private Cipher take() {
        Cipher cipher = idle.poll();
        if (cipher != null) {
            return cipher;
        }
        try {
            return Cipher.getInstance(CIPHER);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime does not support " + CIPHER, e);
        }
    }
}
