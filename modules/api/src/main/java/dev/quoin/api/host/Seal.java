package dev.quoin.api.host;

import org.jspecify.annotations.Nullable;

/**
 * Encrypts and decrypts the chunks of one file or store. Each file or store has its own key.
 *
 * <p>Thread: any thread may call any method.
 *
 * <p>Blocks: no.
 */
public interface Seal {
    /**
     * Returns the header that {@link Sealing#open} needs to recreate this cipher. The header is stored in plaintext
     * alongside the encrypted data, and is useless without the master key.
     */
    byte[] header();

    /** Returns false if the master key was rotated after this cipher's header was written. */
    boolean isCurrent();

    /**
     * Encrypts a chunk. Equal plaintexts produce different ciphertexts.
     *
     * @param place the chunk's position, such as its number; a chunk moved to another position fails to decrypt
     * @return the ciphertext, which is slightly longer than the plaintext
     */
    byte[] seal(long place, byte[] plain);

    /** Decrypts a chunk, or returns null if the bytes are not a valid ciphertext for this position. */
    byte @Nullable [] open(long place, byte[] sealed);
}
