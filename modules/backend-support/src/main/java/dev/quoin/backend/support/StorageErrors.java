package dev.quoin.backend.support;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.StorageException.Kind;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;

/**
 * Creates storage exceptions. As the storage contract requires, each has a kind and a one-line message that names the
 * file.
 */
public final class StorageErrors {
    private StorageErrors() {}

    /** Converts an I/O error to an exception of kind FULL if the disk is full, or of kind IO otherwise. */
    public static StorageException of(Path file, IOException e) {
        String message = String.valueOf(e.getMessage()).replace('\n', ' ');
        if (e instanceof AccessDeniedException) {
            // The message of this exception is only the file name.
            message += ": permission denied";
        }
        boolean full = message.contains("No space left") || message.contains("quota exceeded");
        String named = message.contains(file.toString()) ? message : file + ": " + message;
        return new StorageException(full ? Kind.FULL : Kind.IO, named, e);
    }

    /**
     * Creates an exception of kind CORRUPT for a file that may be intact, but needs another version, key or setting.
     * The cause is a {@link ConfigException}, so that automatic repair leaves the file alone.
     *
     * @param message one line that names the file
     */
    public static StorageException incompatible(String message) {
        return new StorageException(Kind.CORRUPT, message, new ConfigException(message));
    }

    /** Creates an exception of kind CORRUPT for a damaged file. */
    public static StorageException corrupt(Path file, String what) {
        return new StorageException(Kind.CORRUPT, file + ": " + what);
    }
}
