package dev.quoin.benchmarks.proc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/** Reads the write counter of the block device that holds a directory. */
public final class BlockDevice {
    /** The index of the written sectors in the device's {@code stat} file. */
    private static final int WRITTEN_SECTORS = 6;

    /** The kernel counts sectors of this size, whatever the device uses. */
    private static final long SECTOR_BYTES = 512;

    private BlockDevice() {}

    /**
     * Returns the bytes that all processes and the file system's journal have written since boot. The result is empty
     * if the file system has no block device of its own, as with tmpfs, overlayfs and Btrfs.
     */
    public static OptionalLong writtenBytes(Path directory) throws IOException {
        long device = (Long) Files.getAttribute(directory, "unix:dev");
        long major = (device >> 8) & 0xFFF;
        long minor = (device & 0xFF) | ((device >> 12) & 0xFFF00);
        Path stat = Path.of("/sys/dev/block", major + ":" + minor, "stat");
        if (!Files.exists(stat)) {
            return OptionalLong.empty();
        }
        String[] fields = Files.readString(stat).trim().split("\\s+");
        return OptionalLong.of(Long.parseLong(fields[WRITTEN_SECTORS]) * SECTOR_BYTES);
    }

    /** Writes the file system's dirty pages, so that they do not count in a later measurement. */
    public static void sync(Path directory) throws IOException, InterruptedException {
        Process sync = new ProcessBuilder("sync", "-f", directory.toString()).start();
        if (sync.waitFor() != 0) {
            throw new IOException("sync failed for " + directory);
        }
    }
}
