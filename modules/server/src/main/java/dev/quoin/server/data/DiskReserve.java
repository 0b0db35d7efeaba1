package dev.quoin.server.data;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Disk space reserved in ballast files on the volumes that a member writes to. When a volume is full, its ballast file
 * is truncated in steps. This frees enough space for the member to delete keys, compact, or start up. Thread-safe.
 */
public final class DiskReserve {
    static final String FILE = "reserve";

    private static final Logger LOG = LoggerFactory.getLogger(DiskReserve.class);
    private static final long MOST_BYTES = 16L << 20;
    /** On a small volume, the size of the reserve is the volume size divided by this number. */
    private static final long SHARE = 16;

    private static final int PIECES = 4;
    private static final int BLOCK = 1 << 20;
    /** The reserve is refilled only if the free space is at least this many times the size of the reserve. */
    private static final int PLENTY = 4;

    /** The minimum free space that startup needs, in bytes. */
    private static final long LEAST_AT_START = 2L << 20;

    private final List<Path> files;
    private volatile boolean isWhole;

    /** Creates a reserve in the data and log directories, which may be on the same volume. */
    public DiskReserve(Path... folders) {
        this.files = List.of(folders).stream().map(dir -> dir.resolve(FILE)).toList();
    }

    /** Frees space for startup if necessary. Call this before the member opens its files. */
    public void beforeStart() {
        for (Path file : files) {
            if (usable(file) < LEAST_AT_START) {
                give(file);
            }
        }
    }

    /** Releases part of the reserve on each volume that is nearly full. */
    public synchronized void give() {
        for (Path file : files) {
            if (usable(file) < size(file)) {
                give(file);
            }
        }
    }

    private synchronized void give(Path file) {
        isWhole = false;
        if (file.toFile().length() == 0) {
            return;
        }
        try (RandomAccessFile reserve = new RandomAccessFile(file.toFile(), "rw")) {
            long left = Math.max(0, reserve.length() - size(file) / PIECES);
            LOG.atWarn()
                    .addKeyValue("path", file)
                    .addKeyValue("left-bytes", left)
                    .log("the disk is full; releasing a part of the reserved space");
            reserve.setLength(left);
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("path", file)
                    .addKeyValue("error", String.valueOf(e.getMessage()))
                    .log("cannot release a part of the reserved disk space");
        }
    }

    /** Refills the reserve if there is ample free space. */
    public void fill() {
        if (isWhole) {
            return;
        }
        synchronized (this) {
            isWhole = files.stream().allMatch(DiskReserve::fill);
        }
    }

    private static boolean fill(Path file) {
        long size = size(file);
        if (usable(file) < PLENTY * size) {
            return false;
        }
        try (RandomAccessFile reserve = new RandomAccessFile(file.toFile(), "rw")) {
            // Random data, because some file systems do not allocate space for zeros.
            SplittableRandom random = new SplittableRandom();
            byte[] block = new byte[BLOCK];
            for (long at = reserve.length(); at < size; at += BLOCK) {
                random.nextBytes(block);
                reserve.seek(at);
                reserve.write(block, 0, (int) Math.min(BLOCK, size - at));
            }
            return true;
        } catch (IOException e) {
            LOG.atDebug().addKeyValue("path", file).log("cannot allocate the reserved disk space", e);
            return false;
        }
    }

    private static long size(Path file) {
        return Math.min(MOST_BYTES, dir(file).getTotalSpace() / SHARE);
    }

    private static long usable(Path file) {
        return dir(file).getUsableSpace();
    }

    private static File dir(Path file) {
        return Objects.requireNonNull(file.toAbsolutePath().getParent()).toFile();
    }
}
