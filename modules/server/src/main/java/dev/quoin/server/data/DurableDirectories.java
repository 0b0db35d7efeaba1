package dev.quoin.server.data;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.support.Fsync;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Durably creates directories that only their owner can read. */
public final class DurableDirectories {
    private static final String OWNER_ONLY = "rwx------";

    private DurableDirectories() {}

    /** Creates a directory and any missing parents. */
    public static Path create(Path dir) throws IOException {
        if (Files.isDirectory(dir)) {
            return dir;
        }
        Path above = dir.toAbsolutePath().getParent();
        if (above != null && !Files.exists(above)) {
            create(above);
        }
        try {
            Files.createDirectory(
                    dir, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(OWNER_ONLY)));
        } catch (FileAlreadyExistsException e) {
            // Another member whose data directory has the same parent may have created this directory concurrently.
            if (!Files.isDirectory(dir)) {
                throw e;
            }
        }
        if (above != null) {
            Fsync.directory(above);
        }
        return dir;
    }

    /** Copies a file, and syncs both the copy and its directory entry. */
    public static void copyDurably(Path from, Path to) throws IOException {
        Files.copy(from, to);
        Fsync.file(to);
        Path dir = to.toAbsolutePath().getParent();
        if (dir != null) {
            Fsync.directory(dir);
        }
    }

    /** Returns the error for an inaccessible data directory. */
    public static ConfigException cannotAccess(Path path, IOException why) {
        return cannotAccess("data directory", path, why);
    }

    /** Returns the error for an inaccessible directory, described by {@code what}. */
    public static ConfigException cannotAccess(String what, Path path, IOException why) {
        return new ConfigException("cannot access " + what + " " + path + ": " + reason(why));
    }

    /** Returns the operating system's error text without the file name. */
    public static String reason(IOException why) {
        return switch (why) {
            case AccessDeniedException e -> "permission denied";
            case NoSuchFileException e -> "no such file or directory";
            case NotDirectoryException e -> "not a directory";
            case FileAlreadyExistsException e -> "not a directory";
            case FileSystemException e
            when e.getReason() != null -> e.getReason().toLowerCase(java.util.Locale.ROOT);
            default -> why.getMessage() == null ? why.toString() : why.getMessage();
        };
    }
}
