package dev.quoin.backend.lmdb;

import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.StorageException.Kind;
import dev.quoin.api.storage.Table;
import dev.quoin.backend.lmdb.lib.Lmdb;
import dev.quoin.backend.lmdb.page.AddressSpaceException;
import dev.quoin.backend.lmdb.page.DataFile;
import dev.quoin.backend.support.DirectoryLock;
import dev.quoin.backend.support.StorageErrors;
import dev.quoin.backend.support.Volume;
import dev.quoin.backend.support.layered.BaseStore;
import dev.quoin.backend.support.layered.BaseView;
import dev.quoin.backend.support.layered.Memtable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Owns a store's directory, and reclaims space by replacing the store with a copy of its records. LMDB cannot shrink a
 * file, and leaves deleted values in free pages. Views that were opened earlier keep reading the replaced file.
 */
final class ReplaceableStore implements BaseStore {
    /** The disk space that a copy needs beyond its records. */
    private static final long COPY_OVERHEAD_BYTES = 1 << 20;

    /** The space that a copy leaves free, in multiples of the store's reserve. */
    private static final long RESERVES = 3;

    /** A reclaim waits 1 s for the views of the replaced file. After that, a later sync releases the file. */
    private static final int VIEW_POLLS = 100;

    private static final long VIEW_POLL_NANOS = 10_000_000;

    private final Lmdb lmdb;
    private final LmdbConfig config;
    private final List<Table> tables;
    private final StoreFiles files;
    private final DirectoryLock lock;
    private final Object reclaiming = new Object();
    /** Held while a view opens or {@link #current} changes, so that a replaced store gets no new view. */
    private final Object opening = new Object();
    /** Serializes all writes, and guards the fields below. It is fair, so that a sync runs between two steps. */
    private final ReentrantLock writing = new ReentrantLock(true);

    private final List<Replaced> replaced = new ArrayList<>();
    private volatile LmdbStore current;
    private @Nullable StoreCopy copy;
    /** The error of a replacement that has closed {@link #current}. The next start recovers the files. */
    private @Nullable StorageException failure;

    /** A closed store whose deleted data file may still have readers. */
    private record Replaced(LmdbStore store, RandomAccessFile data) {}

    ReplaceableStore(Lmdb lmdb, LmdbConfig config, Path directory, List<Table> tables) {
        this.lmdb = lmdb;
        this.config = config;
        this.tables = tables;
        this.files = new StoreFiles(directory);
        this.lock = DirectoryLock.acquire(directory);
        try {
            recover();
            this.current = LmdbStore.open(lmdb, config, directory, tables, 0);
        } catch (RuntimeException | Error e) {
            lock.close();
            throw e;
        }
    }

    private void recover() {
        try {
            files.recover();
        } catch (IOException e) {
            throw StorageErrors.of(files.directory(), e);
        }
    }

    @Override
    public BaseView openView() {
        synchronized (opening) {
            return current.openView();
        }
    }

    @Override
    public BaseView openWriterView() {
        synchronized (opening) {
            return current.openWriterView();
        }
    }

    @Override
    public void apply(Memtable writes, long appliedIndex) {
        write(() -> {
            releaseReplaced();
            StoreCopy running = copy;
            if (running == null) {
                current.apply(writes, appliedIndex, _ -> {});
            } else {
                applyAndRepeat(running, writes, appliedIndex);
            }
        });
    }

    private void applyAndRepeat(StoreCopy running, Memtable writes, long appliedIndex) {
        List<TreeWrite> written = new ArrayList<>();
        try {
            current.apply(writes, appliedIndex, written::add);
        } catch (StorageException e) {
            running.fail(e);
            if (e.kind() != Kind.FULL) {
                throw e;
            }
            // The copy may have taken the space.
            discardCopy();
            current.apply(writes, appliedIndex, _ -> {});
            return;
        } catch (RuntimeException | Error e) {
            running.fail(new StorageException(Kind.IO, files.data() + ": " + e, e));
            throw e;
        }
        running.repeat(written);
    }

    @Override
    public void reclaim() {
        synchronized (reclaiming) {
            try {
                StoreCopy running = beginCopy();
                while (writeStep(() -> copyOrReplace(running))) {}
            } finally {
                write(this::discardCopy);
            }
            for (int i = 0; i < VIEW_POLLS && writeStep(this::releaseReplaced); i++) {
                LockSupport.parkNanos(VIEW_POLL_NANOS);
            }
        }
    }

    private StoreCopy beginCopy() {
        write(this::releaseReplaced);
        requireSpace(inUseBytes() + COPY_OVERHEAD_BYTES);
        writing.lock();
        try {
            Files.createDirectory(files.copy());
            int trees = current.treeNames().size();
            StoreCopy begun = new StoreCopy(current, LmdbStore.open(lmdb, config, files.copy(), tables, trees));
            copy = begun;
            return begun;
        } catch (IOException e) {
            throw StorageErrors.of(files.copy(), e);
        } catch (AddressSpaceException e) {
            throw new StorageException(Kind.FULL, String.valueOf(e.getMessage()), e);
        } finally {
            writing.unlock();
        }
    }

    /**
     * Keeps the reserves of the store and of the log free, so that a long copy neither fails writes nor raises an
     * alarm. A small copy may use them, because it frees a full volume.
     */
    private void requireSpace(long bytes) {
        long reserves = RESERVES * Volume.kept(files.directory().toFile().getTotalSpace());
        long needed = bytes + Math.min(inUseBytes(), reserves);
        if (Volume.usable(files.directory()) < needed) {
            throw new StorageException(
                    Kind.FULL,
                    files.data() + ": No space left on device: a copy of its records needs "
                            + Math.ceilDiv(needed, 1 << 20)
                            + " MiB of free space; its free pages are reused without one");
        }
    }

    /** Returns false once the store is replaced. No write can come between the last step and the replacement. */
    private boolean copyOrReplace(StoreCopy running) {
        requireSpace(0);
        if (running.step()) {
            return true;
        }
        boolean hasOtherName = hasOtherName(files.data());
        RandomAccessFile data = open(files.data());
        copy = null;
        LmdbStore old = current;
        try {
            // A process may open an LMDB environment only once.
            try (old) {
                running.target().close();
            }
            files.replace();
            LmdbStore opened = LmdbStore.open(lmdb, config, files.directory(), tables, 0);
            synchronized (opening) {
                current = opened;
            }
        } catch (IOException | RuntimeException e) {
            failure = new StorageException(Kind.IO, files.data() + ": cannot replace it with its copy: " + e, e);
            closeFile(data);
            throw failure;
        }
        if (hasOtherName) {
            // The blocks belong to a copy of the directory, as from "cp -al".
            closeFile(data);
        } else {
            replaced.add(new Replaced(old, data));
        }
        return false;
    }

    private static boolean hasOtherName(Path file) {
        try {
            return (Integer) Files.getAttribute(file, "unix:nlink") > 1;
        } catch (IOException e) {
            throw StorageErrors.of(file, e);
        }
    }

    private void discardCopy() {
        StoreCopy running = copy;
        copy = null;
        if (running != null) {
            running.target().close();
            release(open(files.copy().resolve(DataFile.NAME)));
        }
        recover();
    }

    /** Releases the replaced files that no view reads. Returns true if any remain. */
    private boolean releaseReplaced() {
        for (Replaced each : List.copyOf(replaced)) {
            if (!each.store().hasViews()) {
                replaced.remove(each);
                release(each.data());
            }
        }
        return !replaced.isEmpty();
    }

    /** Frees a file's blocks, which its mapping would keep until a garbage collection, and closes it. */
    private void release(RandomAccessFile data) {
        try (data) {
            long length = data.length();
            data.setLength(0);
            // A read beyond the end of a mapped file would crash the process.
            data.setLength(length);
        } catch (IOException e) {
            throw StorageErrors.of(files.data(), e);
        }
    }

    private static RandomAccessFile open(Path file) {
        try {
            return new RandomAccessFile(file.toFile(), "rw");
        } catch (IOException e) {
            throw StorageErrors.of(file, e);
        }
    }

    private void closeFile(RandomAccessFile data) {
        try {
            data.close();
        } catch (IOException e) {
            throw StorageErrors.of(files.data(), e);
        }
    }

    private void write(Runnable action) {
        writeStep(() -> {
            action.run();
            return false;
        });
    }

    private boolean writeStep(BooleanSupplier step) {
        writing.lock();
        try {
            if (failure != null) {
                throw failure;
            }
            return step.getAsBoolean();
        } finally {
            writing.unlock();
        }
    }

    @Override
    public void checkpoint(Path target) {
        write(() -> current.checkpoint(target));
    }

    @Override
    public long appliedIndex() {
        return current.appliedIndex();
    }

    @Override
    public int maxClientViews() {
        return config.readers();
    }

    @Override
    public long diskBytes() {
        return current.diskBytes();
    }

    @Override
    public long inUseBytes() {
        return current.inUseBytes();
    }

    @Override
    public long room() {
        return current.room();
    }

    @Override
    public long memoryBytes() {
        return 0;
    }

    @Override
    public void close() {
        try (lock) {
            if (failure == null) {
                current.close();
            }
            releaseReplaced();
        }
    }
}
