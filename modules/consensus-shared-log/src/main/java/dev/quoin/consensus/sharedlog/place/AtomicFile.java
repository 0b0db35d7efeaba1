package dev.quoin.consensus.sharedlog.place;

import dev.quoin.api.host.Disk;
import dev.quoin.api.host.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A small file that each write replaces atomically. */
final class AtomicFile {
    private static final int MAX_BYTES = 1 << 20;

    private final Disk disk;
    private final Path directory;
    private final Path path;

    AtomicFile(Disk disk, Path directory, String name) {
        this.disk = disk;
        this.directory = directory;
        this.path = directory.resolve(name);
    }

    Path path() {
        return path;
    }

    /** Returns the content, or null if the file does not exist. */
    @Nullable
    ByteBuffer read() throws IOException {
        if (!disk.exists(path)) {
            return null;
        }
        try (DiskFile file = disk.openForRead(path)) {
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(MAX_BYTES, file.size()));
            file.read(bytes, 0);
            return bytes.flip();
        }
    }

    /** Durably replaces the content. Waits for free space if the volume is full. */
    void write(ByteBuffer bytes) throws IOException {
        while (true) {
            try {
                replace(bytes.duplicate());
                return;
            } catch (IOException e) {
                // Retrying is safe: each attempt writes a new file, so a failed fsync is never retried on the same
                // file.
                if (!disk.awaitRoom(directory, e)) {
                    throw e;
                }
            }
        }
    }

    boolean exists() {
        return disk.exists(path);
    }

    /** Durably creates or deletes an empty file. */
    void setExists(boolean exists) throws IOException {
        if (exists) {
            write(ByteBuffer.allocate(0));
        } else {
            delete();
        }
    }

    /** Deletes the file, if it exists. */
    void delete() throws IOException {
        if (disk.exists(path)) {
            disk.delete(path);
            disk.syncDirectory(directory);
        }
    }

    private void replace(ByteBuffer bytes) throws IOException {
        Path next = path.resolveSibling(path.getFileName() + ".tmp");
        disk.delete(next);
        try (DiskFile file = disk.open(next)) {
            file.write(bytes, 0);
            file.sync();
        }
        disk.rename(next, path);
        disk.syncDirectory(directory);
    }
}
