package dev.quoin.backend.rocksdb;

import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.StorageException.Kind;
import dev.quoin.backend.support.StorageErrors;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * Converts RocksDB exceptions to storage exceptions. Each storage exception has a kind, and a one-line message that
 * names the file.
 */
final class Errors {
    /** Errors that say nothing about a file's content. RocksDB reports some of them as corruption while it opens. */
    private static final List<String> ENVIRONMENT_ERRORS = List.of(
            "Permission denied",
            "Operation not permitted",
            "Read-only file system",
            "Too many open files",
            "Cannot allocate memory",
            "Resource temporarily unavailable");

    private Errors() {}

    static StorageException of(Path directory, RocksDBException e) {
        String message = String.valueOf(e.getMessage()).replace('\n', ' ').strip();
        // RocksDB's message names the file if it knows it. Otherwise, add the directory.
        String named = message.contains(directory.toString()) ? message : directory + ": " + message;
        Status status = e.getStatus();
        Kind kind = kind(directory, status, message);
        if (kind == Kind.IO) {
            // The cause is left out, because its text may blame an intact manifest.
            return new StorageException(kind, named.replaceAll("Corruption: | *The file .* may be corrupted\\.", ""));
        }
        // RocksDB reports these codes for files of a newer version, and for options that do not fit the files.
        boolean intact = status != null
                && (status.getCode() == Status.Code.NotSupported || status.getCode() == Status.Code.InvalidArgument);
        return kind == Kind.CORRUPT && intact
                ? StorageErrors.incompatible(named)
                : new StorageException(kind, named, e);
    }

    /**
     * Converts the error of a write or a flush. RocksDB stores such an error, and returns it for all later writes. It
     * clears the error only if the cause was {@code ENOSPC}. Any other lack of space, such as {@code EDQUOT}, lasts
     * until the store is opened again, so it must not have the kind FULL, which callers retry.
     */
    static StorageException ofWrite(Path directory, RocksDBException e) {
        StorageException error = of(directory, e);
        return error.kind() == Kind.FULL && !isNoSpace(e.getStatus())
                ? new StorageException(Kind.IO, error.getMessage() + "; RocksDB must be opened again to write", e)
                : error;
    }

    private static boolean isNoSpace(@Nullable Status status) {
        return status != null && status.getSubCode() == Status.SubCode.NoSpace;
    }

    private static Kind kind(Path directory, @Nullable Status status, String message) {
        Status.Code code = status == null ? Status.Code.Undefined : status.getCode();
        if (message.contains("While lock file") || message.contains("lock hold by current process")) {
            return Kind.LOCKED;
        }
        if (message.contains("No space left")
                || message.contains("quota exceeded")
                || message.contains("Compaction too large")
                || isNoSpace(status)) {
            return Kind.FULL;
        }
        // If the whole directory is missing, it may only have been moved or unmounted.
        if (ENVIRONMENT_ERRORS.stream().anyMatch(message::contains) || !Files.isDirectory(directory)) {
            return Kind.IO;
        }
        return switch (code) {
            case Corruption, NotSupported, InvalidArgument -> Kind.CORRUPT;
            case IOError -> message.contains("No such file") ? Kind.CORRUPT : Kind.IO;
            case ShutdownInProgress -> Kind.CLOSED;
            default -> Kind.IO;
        };
    }
}
