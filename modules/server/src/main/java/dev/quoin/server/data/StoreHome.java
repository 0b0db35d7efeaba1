package dev.quoin.server.data;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.support.FileTree;
import dev.quoin.api.support.Fsync;
import dev.quoin.core.snapshot.BackendHome;
import dev.quoin.core.snapshot.ObsoleteBackends;
import dev.quoin.core.snapshot.ProgressLog;
import dev.quoin.core.snapshot.StoreCopy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory of the storage backend. Each store has a numbered subdirectory, and an empty file {@code N.complete}
 * marks a store as complete. The complete store with the highest number is current, so creating a marker replaces the
 * store atomically. See docs/internals/formats/server.md.
 */
public final class StoreHome implements BackendHome {
    private static final Logger LOG = LoggerFactory.getLogger(StoreHome.class);

    private static final String COMPLETE = ".complete";
    private static final String SCRATCH = ".scratch";
    private static final String DIVERGED = "diverged";
    private static final String NUMBER = "[1-9][0-9]{0,8}";

    private final Path dir;
    private final Function<Path, StorageBackend> opener;
    private final Predicate<Path> fits;
    private final @Nullable DiskReserve reserve;
    private final Map<StorageBackend, Integer> replaced = new ConcurrentHashMap<>();
    private Consumer<Path> whenCurrent = store -> {};
    private int current;
    private @Nullable StorageBackend present;

    /**
     * Manages the stores in a directory.
     *
     * @param opener opens a backend in the given subdirectory
     */
    public StoreHome(Path dir, Function<Path, StorageBackend> opener) {
        this(dir, opener, store -> true, null);
    }

    /**
     * Manages the stores in a directory. If the current store's encryption does not match the configuration, the store
     * is rewritten when it is opened.
     *
     * @param fits returns true if the store in a directory needs no rewrite
     * @param reserve the reserved disk space, or null
     */
    public StoreHome(
            Path dir, Function<Path, StorageBackend> opener, Predicate<Path> fits, @Nullable DiskReserve reserve) {
        this.reserve = reserve;
        this.dir = dir;
        this.opener = opener;
        this.fits = fits;
    }

    /** Sets the listener that gets the directory of each store that becomes current. Call it before {@link #open}. */
    public void whenCurrent(Consumer<Path> listener) {
        whenCurrent = listener;
    }

    @Override
    public StorageBackend open() {
        try {
            current = highestComplete();
            if (current == 0) {
                current = 1;
                Fsync.directory(dir.resolve(".."));
                markComplete(current);
            } else {
                // The last process may have ended before it synced the marker. Deleting the old store, or the snapshot
                // that the new one came from, is safe only once the marker is durable.
                Fsync.directory(dir);
            }
            removeOthers();
            Path found = DurableDirectories.create(store(current));
            boolean fitting = fits.test(found);
            StorageBackend opened = opener.apply(found);
            present = opened;
            whenCurrent.accept(found);
            return fitting ? opened : rewrite(opened);
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess(dir, e);
        }
    }

    /**
     * Copies the current store into a new one that uses the configured encryption, and switches to the new store. After
     * a crash at any point, either the old store or the new one is complete and current.
     */
    private StorageBackend rewrite(StorageBackend old) throws IOException {
        LOG.atInfo()
                .addKeyValue("path", store(current))
                .log("rewriting the store because its encryption settings changed");
        Staged fresh = stage();
        try {
            ProgressLog progress = new ProgressLog(System::nanoTime, "copying the store");
            long rows = StoreCopy.copy(old, fresh.backend(), bytes -> progress.show(bytes, 0));
            fresh.backend().sync();
            fresh.promote();
            LOG.atInfo()
                    .addKeyValue("path", store(current))
                    .addKeyValue("rows", rows)
                    .log("finished rewriting the store");
        } catch (IOException | RuntimeException e) {
            ObsoleteBackends.close(fresh.backend());
            old.close();
            throw e;
        }
        ObsoleteBackends.close(old);
        forget(old);
        return fresh.backend();
    }

    /** Opens the current store, and leaves incomplete and replaced stores in place. */
    public StorageBackend openWithoutCleanup() {
        try {
            Path found = store(highestComplete());
            return Files.isDirectory(found) ? opener.apply(found) : open();
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess(dir, e);
        }
    }

    private int highestComplete() throws IOException {
        return names().stream()
                .filter(name -> name.endsWith(COMPLETE))
                .map(name -> name.substring(0, name.length() - COMPLETE.length()))
                .filter(name -> name.matches(NUMBER))
                .mapToInt(Integer::parseInt)
                .max()
                .orElse(0);
    }

    private List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(dir)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    /** Removes incomplete and replaced stores and their scratch files. */
    private void removeOthers() throws IOException {
        for (String name : names()) {
            String number = name.endsWith(COMPLETE) ? name.substring(0, name.length() - COMPLETE.length()) : name;
            if (number.matches(NUMBER) && Integer.parseInt(number) != current || name.endsWith(SCRATCH)) {
                FileTree.delete(dir.resolve(name));
            }
        }
    }

    private Path store(int number) {
        return dir.resolve(Integer.toString(number));
    }

    private void markComplete(int number) throws IOException {
        Files.createFile(dir.resolve(number + COMPLETE));
        Fsync.directory(dir);
    }

    @Override
    public Path scratchDirectory() {
        return dir;
    }

    @Override
    public boolean isDiverged() {
        return isDiverged(dir);
    }

    /** Returns true if the member with this store directory has recorded that it has diverged. */
    public static boolean isDiverged(Path dir) {
        return Files.exists(dir.resolve(DIVERGED));
    }

    @Override
    public void setDiverged(boolean isDiverged) {
        try {
            if (isDiverged) {
                Files.write(dir.resolve(DIVERGED), new byte[0]);
                Fsync.directory(dir);
            } else {
                Files.deleteIfExists(dir.resolve(DIVERGED));
            }
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("error", e.toString())
                    .log("cannot record the result of the initial corruption check");
        }
    }

    @Override
    public Staged stage() {
        try {
            return new StagedStore(current + 1);
        } catch (IOException e) {
            throw new ConfigException("cannot prepare a directory for a snapshot in " + dir + ": " + e.getMessage());
        }
    }

    /**
     * Deletes a replaced store. Its marker file is deleted first, so that a crash cannot leave a partial store that
     * looks complete.
     */
    @Override
    public void forget(StorageBackend closed) {
        Integer number = replaced.remove(closed);
        if (number != null) {
            try {
                Files.deleteIfExists(dir.resolve(number + COMPLETE));
                FileTree.delete(store(number));
            } catch (IOException e) {
                LOG.atWarn()
                        .addKeyValue("path", store(number))
                        .addKeyValue("error", String.valueOf(e.getMessage()))
                        .log("cannot remove a replaced store; will retry at the next startup");
            }
        }
    }

    @Override
    public void releaseReservedSpace() {
        if (reserve != null) {
            reserve.give();
        }
    }

    @Override
    public void reserveSpace() {
        if (reserve != null) {
            reserve.fill();
        }
    }

    private final class StagedStore implements Staged {
        private final int number;
        private StorageBackend backend;

        StagedStore(int number) throws IOException {
            this.number = number;
            if (Files.exists(store(number))) {
                FileTree.delete(store(number));
            }
            this.backend = opener.apply(DurableDirectories.create(store(number)));
        }

        @Override
        public StorageBackend backend() {
            return backend;
        }

        @Override
        public void reopen() {
            backend = opener.apply(store(number));
        }

        @Override
        public Path scratch() {
            return dir.resolve(number + SCRATCH);
        }

        @Override
        public void promote() {
            try {
                markComplete(number);
                if (present != null) {
                    replaced.put(present, current);
                }
                current = number;
                present = backend;
                whenCurrent.accept(store(number));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void discard() {
            backend.close();
            try {
                FileTree.delete(store(number));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
