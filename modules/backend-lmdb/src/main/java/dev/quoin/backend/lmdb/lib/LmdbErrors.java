package dev.quoin.backend.lmdb.lib;

import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.StorageException.Kind;
import dev.quoin.backend.support.StorageErrors;
import java.nio.file.Path;

/** Converts LMDB result codes to storage exceptions. */
final class LmdbErrors {
    static final int NOT_FOUND = -30798;
    private static final int READERS_FULL = -30790;
    private static final int MAP_FULL = -30792;
    private static final int VERSION_MISMATCH = -30794;
    private static final int PANIC = -30795;
    private static final int EIO = 5;
    static final int ENOMEM = 12;
    private static final int ENOSPC = 28;
    private static final int EDQUOT = 122;
    /** Maximum size of a single write by LMDB. */
    private static final long LARGEST_WRITE = 4L << 20;

    private LmdbErrors() {}

    static StorageException of(Path file, int code, String message) {
        String text = file + ": " + message;
        return switch (code) {
            case MAP_FULL -> new StorageException(Kind.FULL, text + " (raise --lmdb-max-size)");
            case READERS_FULL -> tooManyViews(file);
            case ENOMEM -> new StorageException(Kind.IO, text + " (lower --lmdb-max-size)");
            case ENOSPC, EDQUOT -> new StorageException(Kind.FULL, text);
            case VERSION_MISMATCH -> StorageErrors.incompatible(text);
            // After a failed write of a meta page, LMDB refuses all transactions until the intact file is opened again.
            case PANIC -> new StorageException(Kind.IO, text);
            case EIO -> inputOutput(file, text);
            // All other LMDB-specific codes, which are negative, indicate a corrupt file.
            default -> new StorageException(code < 0 ? Kind.CORRUPT : Kind.IO, text);
        };
    }

    static StorageException tooManyViews(Path file) {
        return new StorageException(Kind.BUSY, file + ": too many concurrent reads (raise --lmdb-max-views)");
    }

    /** Classifies EIO. LMDB also reports a short write as EIO, and a full disk causes short writes. */
    private static StorageException inputOutput(Path file, String text) {
        // Unlike Files.getFileStore, this works in a chroot. Both sizes are 0 if the volume does not respond.
        long left = file.toFile().getUsableSpace();
        if (left < LARGEST_WRITE && file.toFile().getTotalSpace() > 0) {
            return new StorageException(Kind.FULL, text + ": No space left on device (" + left + " bytes are left)");
        }
        return new StorageException(Kind.IO, text);
    }
}
