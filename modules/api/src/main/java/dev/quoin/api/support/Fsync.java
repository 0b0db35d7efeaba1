package dev.quoin.api.support;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Makes files and directory entries durable. */
public final class Fsync {
    private Fsync() {}

    /**
     * Syncs a directory. Until a directory is synced, a power loss can undo the creation, renaming or deletion of its
     * files.
     */
    public static void directory(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /**
     * Syncs the names of an existing directory and of its ancestors, whose creator may have failed before it synced
     * them. Stops at a mount point, and at a parent that this user cannot have changed or cannot open.
     */
    public static void ancestors(Path directory) throws IOException {
        Path real = directory.toRealPath();
        Object device = Files.getAttribute(real, "unix:dev");
        for (Path parent = real.getParent();
                parent != null
                        && Files.isReadable(parent)
                        && Files.isWritable(parent)
                        && device.equals(Files.getAttribute(parent, "unix:dev"));
                parent = parent.getParent()) {
            directory(parent);
        }
    }

    /** Syncs the content of a file, but not its directory entry. */
    public static void file(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }

    /** Renames a synced file atomically within its directory, replacing the target, and syncs the directory. */
    public static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        Path parent = to.toAbsolutePath().getParent();
        if (parent != null) {
            directory(parent);
        }
    }
}
