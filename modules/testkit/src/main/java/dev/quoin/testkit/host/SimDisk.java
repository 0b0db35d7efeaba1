package dev.quoin.testkit.host;

import dev.quoin.api.host.Disk;
import dev.quoin.api.host.DiskFile;
import dev.quoin.api.host.Sealing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory disk that provides only the durability that POSIX guarantees. After {@link #crash}, each sector of a
 * file reflects only the first n writes since the file's last sync, where n is arbitrary and may differ between
 * sectors. Similarly, a file may come back under any name that it has had since the last {@link #syncDirectory}. Not
 * thread-safe.
 */
public final class SimDisk implements Disk {
    private final RandomGenerator random;
    private final FileNames names = new FileNames(this::now);
    private DiskFault fault = (operation, path) -> {};
    private long capacity = Long.MAX_VALUE;
    private @Nullable Runnable whenFull;
    private LongConsumer takesTime = nanos -> {};
    private LongSupplier clock = () -> 0;
    private LongSupplier reached = () -> 0;
    private long maxSyncNanos;
    private long stalledUntil;
    private long fullUntil;
    private Sealing sealing = Sealing.NONE;
    private int generation;

    /**
     * Creates an empty disk.
     *
     * @param random decides which writes survive a crash
     */
    public SimDisk(RandomGenerator random) {
        this.random = random;
    }

    /** Sets a fault, replacing the current one. */
    public void inject(DiskFault newFault) {
        fault = newFault;
    }

    /** Removes the injected fault and the capacity limit. */
    public void heal() {
        fault = (operation, path) -> {};
        capacity = Long.MAX_VALUE;
    }

    /** Limits the total size of all files. Writes beyond the limit fail as on a full disk. */
    public void setCapacity(long bytes) {
        capacity = bytes;
    }

    /**
     * Sets a task that runs whenever a write finds the disk full, after which the write is retried. Without a task, the
     * write fails.
     */
    public void whenFull(Runnable task) {
        whenFull = task;
    }

    /**
     * Reports no free space until the given virtual time. Writes still succeed, as they do in preallocated files. Use
     * {@link #stallSyncsUntil} for a writer that waits for space.
     */
    public void reportFullUntil(long nanoTime) {
        fullUntil = nanoTime;
    }

    @Override
    public long room(Path directory) {
        if (fullUntil > now()) {
            return 0;
        }
        return capacity == Long.MAX_VALUE ? capacity : Math.max(0, capacity - used());
    }

    @Override
    public boolean awaitRoom(Path directory, IOException failure) {
        Runnable task = whenFull;
        if (task == null || !String.valueOf(failure.getMessage()).contains("No space left")) {
            return false;
        }
        task.run();
        return true;
    }

    /** Returns the total size of all files. */
    public long used() {
        return names.files().mapToLong(content -> content.seen().size()).sum();
    }

    /**
     * Makes every sync take a random amount of virtual time, up to the given limit. Data becomes durable only when the
     * sync completes.
     */
    public void setMaxSyncNanos(long nanos) {
        maxSyncNanos = nanos;
    }

    /**
     * Stalls syncs until the given virtual time. A sync that begins after this call does not return before that time.
     * Passing zero ends the stall, but does not shorten a sync that has already begun.
     */
    public void stallSyncsUntil(long nanoTime) {
        stalledUntil = nanoTime;
    }

    /** Sets the encryption that files must use from now on. This simulates a restart with different keys. */
    public void setSealing(Sealing wanted) {
        sealing = wanted;
    }

    @Override
    public Sealing sealing() {
        return sealing;
    }

    /**
     * Connects the disk to a virtual clock, so that syncs can take time.
     *
     * @param now the running task's time, including its waits for the disk
     * @param instant the simulation's time, which excludes those waits; a crash can occur at this time or later
     */
    void attachClock(LongSupplier now, LongSupplier instant, LongConsumer taken) {
        clock = now;
        reached = instant;
        takesTime = taken;
    }

    long reached() {
        return reached.getAsLong();
    }

    long now() {
        return clock.getAsLong();
    }

    /** Simulates a power loss. Unsynced writes are lost, kept or torn, and open files become unusable. */
    public void crash() {
        names.crash(random, now());
        generation++;
    }

    /** Simulates a process exit. No data is lost, but open files become unusable. */
    public void closeAll() {
        names.onProcessExit(reached());
        generation++;
    }

    /** Completes the syncs that have begun. A process that stops cleanly waits for them. */
    public void finishSyncs() {
        names.finishSyncs(Long.MAX_VALUE - 1);
    }

    /** Makes all content and names durable, so that a test starts from a known state. */
    public void settle() {
        names.files().forEach(FileContent::sync);
        names.syncAll();
    }

    /**
     * Flips one bit of a file, in both the visible and the durable content.
     *
     * @param bit the bit's position, where 0 is the lowest bit of the first byte
     */
    public void flipBit(Path file, long bit) {
        FileContent content = existing(file);
        byte[] one = new byte[1];
        content.seen().get(bit / 8, one);
        content.damage(bit / 8, (byte) (one[0] ^ (1 << (bit % 8))));
    }

    /** Overwrites part of a file, in both the visible and the durable content. */
    public void damage(Path file, long position, byte[] bytes) {
        FileContent content = existing(file);
        for (int i = 0; i < bytes.length; i++) {
            content.damage(position + i, bytes[i]);
        }
    }

    /**
     * Returns a live, read-only view of what this disk has synced. It omits a file if a crash could lose its name. A
     * running task that has waited for a sync sees its result only {@linkplain SimHost#afterWaits after that wait}.
     */
    public Disk synced() {
        return new SyncedDisk(names, this::reached);
    }

    /** Returns the content of a file that is visible to processes. */
    public byte[] content(Path file) {
        Bytes seen = existing(file).seen();
        byte[] all = new byte[Math.toIntExact(seen.size())];
        seen.get(0, all);
        return all;
    }

    /** Durably adds the files of another disk, as a process would read them there. */
    public void copyFrom(SimDisk source) {
        try {
            copyFrom(source, Path.of("/"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        settle();
    }

    private void copyFrom(SimDisk source, Path directory) throws IOException {
        createDirectories(directory);
        for (Path path : source.list(directory)) {
            if (source.names.isDirectory(path)) {
                copyFrom(source, path);
            } else {
                try (DiskFile file = open(path)) {
                    file.write(ByteBuffer.wrap(source.content(path)), 0);
                }
            }
        }
    }

    @Override
    public DiskFile open(Path file) throws IOException {
        before(DiskOperation.OPEN, file);
        return new SimFile(this, file, names.openOrCreate(absolute(file)), true, generation);
    }

    @Override
    public DiskFile openForRead(Path file) throws IOException {
        before(DiskOperation.OPEN, file);
        return new SimFile(this, file, names.file(absolute(file)), false, generation);
    }

    @Override
    public boolean exists(Path path) {
        return names.exists(absolute(path));
    }

    @Override
    public List<Path> list(Path directory) throws IOException {
        return names.list(absolute(directory)).stream()
                .map(path -> directory.resolve(path.getFileName()))
                .toList();
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        before(DiskOperation.CREATE_DIRECTORY, directory);
        names.createDirectories(absolute(directory));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        before(DiskOperation.RENAME, from);
        names.rename(absolute(from), absolute(to));
    }

    @Override
    public void delete(Path file) throws IOException {
        before(DiskOperation.DELETE, file);
        names.delete(absolute(file));
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        before(DiskOperation.SYNC_DIRECTORY, directory);
        long begun = now();
        simulateSyncLatency();
        names.sync(absolute(directory), reached(), begun, now());
    }

    void before(DiskOperation operation, Path path) throws IOException {
        fault.before(operation, path);
    }

    void checkOpen(int openedIn, Path path) throws IOException {
        if (openedIn != generation) {
            throw new IOException(path + ": opened by a process that has ended");
        }
    }

    void reserve(long bytes, Path path) throws IOException {
        if (bytes > 0 && used() + bytes > capacity) {
            throw new IOException(path + ": No space left on device");
        }
    }

    RandomGenerator random() {
        return random;
    }

    void simulateSyncLatency() {
        if (stalledUntil > now()) {
            takesTime.accept(stalledUntil - now());
        }
        if (maxSyncNanos > 0) {
            takesTime.accept(random.nextLong(maxSyncNanos));
        }
    }

    private FileContent existing(Path file) {
        try {
            return names.file(absolute(file));
        } catch (NoSuchFileException e) {
            throw new IllegalArgumentException("no such file: " + file, e);
        }
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }
}
