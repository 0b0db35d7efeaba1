package dev.quoin.tests.torture.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/** An ext4 file system in an image file, which can hang, fail, fill up and lose its unsynced data. Thread-safe. */
public final class Volume implements AutoCloseable {
    /** The suffix of every mount point, by which {@link Sandbox} finds the volumes to thaw. */
    static final String SUFFIX = ".volume";

    private static final long FIFREEZE = 0xC0045877L;
    private static final long FITHAW = 0xC0045878L;
    private static final long EXT4_IOC_SHUTDOWN = 0x8004587DL;
    private static final int NO_LOG_FLUSH = 2;

    private final Path image;
    private final Path directory;
    /** Fair, so that a thread that calls {@link #stall} in a loop cannot starve other faults. */
    private final ReentrantLock lock = new ReentrantLock(true);

    private boolean frozen;
    private boolean failed;

    private volatile boolean full;
    private volatile long freedAtNanos = System.nanoTime() - Duration.ofDays(1).toNanos();

    /** Creates the sparse image {@code NAME.img} and mounts it at {@code NAME.volume}. */
    public Volume(Path parent, String name, int megabytes) {
        image = parent.resolve(name + ".img");
        directory = parent.resolve(name + SUFFIX);
        Shell.run(
                "mkdir \"$1\" && truncate -s \"$3\"M \"$2\" && mkfs.ext4 -q -m 0 -b 4096"
                        + " -E lazy_journal_init=1,lazy_itable_init=1 \"$2\"",
                directory,
                image,
                megabytes);
        mount();
    }

    /** Returns true if the programs and the device that volumes need are present. */
    public static boolean isSupported() {
        return Shell.succeeds("[ -w /dev/loop-control ] && command -v mkfs.ext4 && command -v fsfreeze"
                + " && command -v fallocate && command -v mountpoint");
    }

    /** Returns the mount point. */
    public Path directory() {
        return directory;
    }

    /** Blocks every write and sync until {@link #thaw}. */
    public void freeze() {
        locked(() -> {
            control(FIFREEZE, 0, "freeze");
            frozen = true;
        });
    }

    /** Ends a freeze, if there is one. */
    public void thaw() {
        locked(() -> {
            if (frozen) {
                control(FITHAW, 0, "thaw");
                frozen = false;
            }
        });
    }

    /** Blocks every write and sync for the given time, and returns afterwards. Does not affect a failed volume. */
    public void stall(Duration time) {
        locked(() -> {
            if (!failed) {
                freeze();
                LockSupport.parkNanos(time.toNanos());
                thaw();
            }
        });
    }

    /**
     * Stops the file system without writing its journal or its dirty pages, including those of mapped files. All I/O
     * fails until {@link #remount}.
     */
    public void fail() {
        locked(() -> {
            control(EXT4_IOC_SHUTDOWN, NO_LOG_FLUSH, "shut down");
            failed = true;
        });
    }

    /** Discards the cached data of a failed volume, and replays its journal. No process may be using the volume. */
    public void remount() {
        locked(() -> {
            unmount();
            mount();
            failed = false;
        });
    }

    /** Allocates all free space to filler files. */
    public void fill() {
        full = true;
        // The last calls of fallocate are expected to fail. Each allocates as much as it can.
        locked(() -> Shell.run(
                "cd \"$1\" && mountpoint -q . && for i in 1 2 3; do"
                        + " fallocate -l $(($(stat -f -c '%a * %S' .) + 4096)) filler-$i; done; sync -f .",
                directory));
    }

    /** Deletes the filler files. */
    public void free() {
        locked(() -> Shell.run("rm \"$1\"/filler-* && sync \"$1\"", directory));
        freedAtNanos = System.nanoTime();
        full = false;
    }

    /** Returns true if the volume is full, or was full at most this long ago. */
    public boolean wasFullWithin(Duration time) {
        return full || System.nanoTime() - freedAtNanos <= time.toNanos();
    }

    /** Unmounts the volume and keeps its image. */
    @Override
    public void close() {
        locked(() -> {
            thaw();
            unmount();
            failed = true;
        });
    }

    /**
     * Mounts the image. A loop device loses no completed write, so barriers would only add load on the host's disk.
     * Discards keep the image sparse.
     */
    private void mount() {
        Shell.run("mount -o loop,nobarrier,discard,noinit_itable \"$1\" \"$2\"", image, directory);
    }

    /** Unmounts the volume. The kernel may need a moment to close the files of a killed process. */
    private void unmount() {
        Shell.run("for i in $(seq 100); do umount \"$1\" && exit; sleep 0.1; done; exit 1", directory);
    }

    private void control(long request, int argument, String verb) {
        int descriptor = Libc.open(directory, Libc.READ_ONLY);
        try {
            requireOwnImage(descriptor);
            Libc.ioctl(descriptor, request, MemorySegment.ofArray(new int[] {argument}), verb + " " + directory);
        } finally {
            Libc.close(descriptor);
        }
    }

    /** Guards the host: if the image were not mounted, the ioctl would hit the file system around the mount point. */
    private void requireOwnImage(int descriptor) {
        try {
            long device = (Long) Files.getAttribute(Path.of("/proc/self/fd/" + descriptor), "unix:dev");
            long major = (device >> 8) & 0xfff;
            long minor = (device & 0xff) | ((device >> 12) & 0xfff00);
            Path backing = Path.of("/sys/dev/block/" + major + ":" + minor + "/loop/backing_file");
            if (!Files.exists(backing)
                    || !Files.isSameFile(Path.of(Files.readString(backing).strip()), image)) {
                throw new IllegalStateException(image + " is not mounted at " + directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void locked(Runnable action) {
        lock.lock();
        try {
            action.run();
        } finally {
            lock.unlock();
        }
    }
}
