package dev.quoin.api.host;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A host's file system. The real implementation uses the operating system; a simulated one loses or tears unsynced
 * writes.
 *
 * <p>Thread: any thread may call any method.
 *
 * <p>Blocks: every method may.
 *
 * <p>Durability follows POSIX. The content of a file is durable after {@link DiskFile#sync}. Its name (creation,
 * rename, removal) is durable only after {@link #syncDirectory} of the parent directory.
 *
 * <p>Errors: {@link IOException} with a message that names the file.
 */
public interface Disk {
    /** Opens a file for reading and writing, and creates it empty when it is missing. */
    DiskFile open(Path file) throws IOException;

    /** Opens a file for reading only. A missing file is an error. */
    DiskFile openForRead(Path file) throws IOException;

    /** Returns true if the file or directory exists. */
    boolean exists(Path path);

    /**
     * Returns the entries of a directory in sorted order. Each path has the directory as its prefix. Returns an empty
     * list if the directory does not exist.
     */
    List<Path> list(Path directory) throws IOException;

    /** Creates the directory and any missing parents. */
    void createDirectories(Path directory) throws IOException;

    /** Renames a file within a directory, replacing any file that has the new name. */
    void rename(Path from, Path to) throws IOException;

    /** Deletes a file if it exists. */
    void delete(Path file) throws IOException;

    /** Makes a directory's entries durable. */
    void syncDirectory(Path directory) throws IOException;

    /** Returns the free bytes on a directory's volume, or {@link Long#MAX_VALUE} if unknown. */
    default long room(Path directory) {
        return Long.MAX_VALUE;
    }

    /**
     * Waits briefly for free space if a write failed because the directory's volume is full. If this returns true, the
     * caller retries the same write. A failed sync must not be retried, because it may have lost data.
     *
     * @return false if the write failed for another reason or no space will be freed; the failure is then final
     */
    default boolean awaitRoom(Path directory, IOException failure) {
        return false;
    }

    /**
     * Returns the encryption policy of this disk. The policy applies to files that can hold commands or state. The disk
     * does not encrypt anything itself. Each component encrypts the files that it writes, because only the component
     * knows which chunks of a file are read and written as a unit.
     */
    default Sealing sealing() {
        return Sealing.NONE;
    }
}
