package dev.quoin.core.sort;

import dev.quoin.api.host.Disk;
import dev.quoin.core.memory.HeapLimit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The memory and the directory that all sorts of one store share. Thread-safe. */
public final class Scratch {
    /** Has no capacity, so its sorts refuse every entry. */
    public static final Scratch NONE = inMemory(0);

    /** The free space that sorts leave in any case. */
    private static final long MARGIN_BYTES = 1 << 30;

    private final @Nullable Disk disk;
    private final Path directory;
    private final long memoryBytes;
    private final HeapLimit.@Nullable Resource heap;
    private final AtomicLong usedMemory = new AtomicLong();
    private final AtomicLong fileBytes = new AtomicLong();

    private Scratch(@Nullable Disk disk, Path directory, long memoryBytes, @Nullable HeapLimit limit) {
        this.disk = disk;
        this.directory = directory;
        this.memoryBytes = memoryBytes;
        this.heap = limit == null ? null : limit.register("sorts", usedMemory::get);
    }

    /** Returns scratch space without files. */
    public static Scratch inMemory(long memoryBytes) {
        return new Scratch(null, Path.of(""), memoryBytes, null);
    }

    /** Returns scratch space with files in an existing directory. A tool has no heap limit. */
    public static Scratch on(Disk disk, Path directory, long memoryBytes, @Nullable HeapLimit limit) {
        return new Scratch(disk, directory, memoryBytes, limit);
    }

    /** Returns false if sorting is switched off. */
    boolean hasMemory() {
        return memoryBytes > 0;
    }

    /** Takes half of the free memory, so that a stalled download cannot keep a later sort from getting some. */
    synchronized int takeMemory() {
        int bytes = (int) ((memoryBytes - usedMemory.get()) / 2);
        while (bytes > 0 && heap != null && heap.refusal(bytes) != null) {
            bytes /= 2;
        }
        usedMemory.addAndGet(bytes);
        return bytes;
    }

    void release(long heapBytes, long diskBytes) {
        usedMemory.addAndGet(-heapBytes);
        fileBytes.addAndGet(-diskBytes);
    }

    /**
     * Takes disk space, unless the files of all sorts would then exceed the free space that remains, or less than
     * {@code keepFree} would remain.
     */
    synchronized boolean takeDisk(long bytes, long keepFree) {
        if (disk == null || disk.room(directory) - bytes < Math.max(keepFree, fileBytes.get() + bytes) + MARGIN_BYTES) {
            return false;
        }
        fileBytes.addAndGet(bytes);
        return true;
    }

    synchronized BlockFile createFile() throws IOException {
        return new BlockFile(Objects.requireNonNull(disk), directory.resolve("quoin-sort.scratch"));
    }
}
