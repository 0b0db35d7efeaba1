package dev.quoin.backend.mapdb;

import dev.quoin.api.storage.Table;
import dev.quoin.api.support.Fsync;
import dev.quoin.api.support.SpaceReserve;
import dev.quoin.backend.support.DirectoryLock;
import dev.quoin.backend.support.StorageErrors;
import dev.quoin.backend.support.Volume;
import dev.quoin.backend.support.layered.BaseStore;
import dev.quoin.backend.support.layered.BaseView;
import dev.quoin.backend.support.layered.Memtable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The on-disk store beneath the memtable. It runs MapDB on a copy-on-write {@code PageSpace}. All readers of the same
 * committed state share one immutable MapDB instance.
 */
final class MapdbStore implements BaseStore {
    private static final String NAME = "PAGES";

    private final Path directory;
    private final SpaceReserve volume = new SpaceReserve("the volume of the store");
    private final DirectoryLock lock;
    private final PageSpace space;
    private final Writer writer;

    /** Guards the writer. Fair, so that a sync gets its turn between two steps of a defragmentation. */
    private final ReentrantLock writing = new ReentrantLock(true);

    private final List<String> tables;
    /** A cache for {@link #readingOf}. It may belong to any state. */
    private volatile Reading reading;

    /** A state and the read-only MapDB instance that is opened on it. */
    record Reading(PageSpace.State state, Trees trees) {}

    MapdbStore(
            MapdbConfig config,
            Path directory,
            DirectoryLock lock,
            PageSpace space,
            List<String> tables,
            boolean onlyReads) {
        this.directory = directory;
        this.lock = lock;
        this.space = space;
        this.tables = tables;
        this.writer = new Writer(space, config, tables, onlyReads);
        reading = newReading(space.state());
    }

    static MapdbStore open(MapdbConfig config, Path directory, List<Table> tables, boolean onlyReads) {
        DirectoryLock lock = DirectoryLock.acquire(directory);
        PageSpace space = null;
        try {
            Path file = directory.resolve(NAME);
            boolean known = Files.exists(directory.resolve(Marker.NAME));
            if (known && (!Files.exists(file) || Files.size(file) < PageSpace.MIN_BYTES)) {
                throw StorageErrors.corrupt(file, "missing or truncated");
            }
            space = new PageSpace(new PageFile(file));
            if (!known) {
                Marker.create(directory);
            }
            return new MapdbStore(config, directory, lock, space, Trees.namesOf(tables), onlyReads);
        } catch (IOException e) {
            lock.close();
            throw StorageErrors.of(directory, e);
        } catch (RuntimeException | Error e) {
            if (space != null) {
                space.close();
            }
            lock.close();
            throw e;
        }
    }

    private Reading newReading(PageSpace.State state) {
        return new Reading(state, Trees.readOnly(new PageVolume(space, state), tables));
    }

    /**
     * Returns the instance for a state. The caller must have pinned the state, or must hold the writer's lock. The
     * writer calls this after each change, so that readers rarely have to open the instance.
     */
    private Reading readingOf(PageSpace.State state) {
        Reading cached = reading;
        if (cached.state.sequence() != state.sequence()) {
            cached = newReading(state);
            reading = cached;
        }
        return cached;
    }

    @Override
    public long appliedIndex() {
        return space.state().root().appliedIndex();
    }

    @Override
    public BaseView openView() {
        while (true) {
            PageSpace.State state = space.state();
            if (space.acquire(state)) {
                try {
                    return new MapdbView(space, readingOf(state));
                } catch (RuntimeException | Error e) {
                    space.release(state);
                    throw e;
                }
            }
        }
    }

    @Override
    public void apply(Memtable writes, long appliedIndex) {
        writing.lock();
        try {
            writer.apply(writes, appliedIndex);
            readingOf(space.state());
        } finally {
            writing.unlock();
        }
    }

    /** Copies the trees to fresh pages and truncates the file. */
    @Override
    public void reclaim() {
        boolean more = true;
        while (more) {
            writing.lock();
            try {
                more = writer.reclaimStep();
                readingOf(space.state());
            } finally {
                writing.unlock();
            }
        }
    }

    @Override
    public long diskBytes() {
        return space.fileBytes();
    }

    @Override
    public long inUseBytes() {
        return writer.inUseBytes();
    }

    @Override
    public int maxClientViews() {
        return Integer.MAX_VALUE;
    }

    /** Returns the available bytes. Freed space is reused, so it counts as available. */
    @Override
    public long room() {
        long reserve = Volume.kept(directory.toFile().getTotalSpace());
        return volume.available(Volume.usable(directory) + writer.reusableBytes(), reserve);
    }

    @Override
    public long memoryBytes() {
        return 0;
    }

    @Override
    public void checkpoint(Path target) {
        Path copy = target.toAbsolutePath().normalize();
        writing.lock();
        try {
            try {
                Files.createDirectory(copy);
                Fsync.directory(copy.resolve(".."));
                Files.copy(directory.resolve(NAME), copy.resolve(NAME));
                Fsync.file(copy.resolve(NAME));
                Marker.create(copy);
            } catch (IOException e) {
                throw StorageErrors.of(copy, e);
            }
        } finally {
            writing.unlock();
        }
    }

    @Override
    public void close() {
        space.close();
        lock.close();
    }
}
