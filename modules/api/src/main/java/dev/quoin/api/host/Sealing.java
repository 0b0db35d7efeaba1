package dev.quoin.api.host;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Decides whether data on disk must be encrypted, and creates the keys. Every file or store has its own key, protected
 * by the operator's master key.
 *
 * <p>Thread: any thread may call any method.
 */
public interface Sealing {
    /** Disables encryption, and refuses to open encrypted files. */
    Sealing NONE = new NoSealing();

    /**
     * Returns true if new files must be encrypted. Whatever the result, an existing file may be either plaintext or
     * encrypted.
     */
    boolean isOn();

    /**
     * Creates the cipher for a new file.
     *
     * @param owner identifies the file's owner; {@link #open} succeeds only if it is given the same value
     * @throws IllegalStateException if encryption is disabled
     */
    Seal create(String owner);

    /**
     * Opens the cipher of an existing file.
     *
     * @param file the path, for error messages
     * @param header the bytes returned by {@link Seal#header}
     * @param owner the owner passed to {@link #create}
     * @throws IOException naming the file and the remedy, if the master key is missing or wrong, the file has another
     *     owner, or the header is damaged
     */
    Seal open(Path file, byte[] header, String owner) throws IOException;
}
