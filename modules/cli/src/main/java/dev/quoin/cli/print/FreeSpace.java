package dev.quoin.cli.print;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** Lets a tool stop before it fills a volume, which a running member may share. */
public final class FreeSpace {
    /** Other file systems may compress or grow, and can then store more than they report. */
    private static final Set<String> EXACT_TYPES = Set.of("ext2", "ext3", "ext4", "xfs", "tmpfs");

    private static final long MIB = 1 << 20;

    private FreeSpace() {}

    /**
     * Returns a phrase that begins with "needs" if the rest of a file certainly does not fit.
     *
     * @param path an existing file or directory on the volume
     * @param written the bytes that the file already has
     * @param total the file's final size
     */
    public static Optional<String> shortage(Path path, long written, long total) {
        try {
            FileStore volume = Files.getFileStore(path);
            // This includes the blocks that only root may use.
            long free = volume.getUnallocatedSpace() + written;
            // A tmpfs without a limit reports no blocks at all.
            return free >= total || volume.getTotalSpace() == 0 || !EXACT_TYPES.contains(volume.type())
                    ? Optional.empty()
                    : Optional.of("needs " + Math.ceilDiv(total, MIB) + " MiB, but its volume has " + free / MIB
                            + " MiB free");
        } catch (IOException e) {
            // The volume is unknown, as in a chroot. A write reports any lack of space.
            return Optional.empty();
        }
    }
}
