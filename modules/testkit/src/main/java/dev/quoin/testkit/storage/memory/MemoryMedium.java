package dev.quoin.testkit.storage.memory;

import dev.quoin.api.storage.StorageException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The simulated disk of the model backend. The disk holds one store for each directory of a simulated machine, and
 * tracks which commits survive a crash. Thread-safe.
 */
public final class MemoryMedium {
    private final Map<Path, MemoryStore> stores = new HashMap<>();
    private volatile Runnable betweenSteps = () -> {};
    private volatile Consumer<Runnable> syncTiming = Runnable::run;

    /** Creates an empty disk. */
    public MemoryMedium() {}

    /**
     * Sets a task that the writer's thread runs between the transactions of a multi-transaction operation. The task
     * runs at the end of each commit that does not raise the applied index, and again before the next transaction
     * begins.
     */
    public void betweenSteps(Runnable task) {
        betweenSteps = task;
    }

    /**
     * Makes syncs take virtual time.
     *
     * @param timing is called by the thread that syncs. It makes that thread wait, and runs its argument once the
     *     simulation has reached the end of the wait. Until then, a crash may lose the commits
     */
    public void timeSyncs(Consumer<Runnable> timing) {
        syncTiming = timing;
    }

    Consumer<Runnable> syncTiming() {
        return syncTiming;
    }

    /** Completes the syncs that have begun. */
    public synchronized void finishSyncs() {
        stores.values().forEach(MemoryStore::finishSyncs);
    }

    /** Returns the applied index that the store in a directory keeps in every crash. */
    public long syncedIndex(Path directory) {
        return store(directory).durable().index();
    }

    void runBetweenSteps() {
        betweenSteps.run();
    }

    /** Returns the store in a directory, creating it if it is missing. */
    synchronized MemoryStore store(Path directory) {
        return stores.computeIfAbsent(directory.toAbsolutePath().normalize(), MemoryStore::new);
    }

    /** Copies a durable state into a directory that holds no store yet. */
    synchronized void copy(MemoryState state, Path target) {
        Path directory = target.toAbsolutePath().normalize();
        if (stores.containsKey(directory)) {
            throw new StorageException(StorageException.Kind.IO, directory + ": already exists");
        }
        stores.put(directory, new MemoryStore(directory, state));
    }

    /** Copies the durable state of a store to the same directory of another disk. */
    public void copyStore(Path directory, MemoryMedium target) {
        target.copy(store(directory).durable(), directory);
    }

    /** Simulates a machine crash. Every open store fails from now on, and unsynced commits are lost. */
    public synchronized void crash() {
        stores.values().forEach(store -> store.crash(0));
    }

    /**
     * Simulates a machine crash in which a random prefix of the unsynced commits survives.
     *
     * @param random decides how many commits survive
     */
    public synchronized void crash(RandomGenerator random) {
        // Use a fixed order, so that the same seed loses the same commits.
        stores.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(entry ->
                        entry.getValue().crash(random.nextInt(entry.getValue().unsynced() + 1)));
    }

    /** Crashes only the store in the given directory, as if its process had died. */
    public synchronized void crash(Path directory, RandomGenerator random) {
        MemoryStore store = store(directory);
        store.crash(random.nextInt(store.unsynced() + 1));
    }

    /** Sets whether every sync of the store in the given directory fails. */
    public void failSyncs(Path directory, boolean failing) {
        store(directory).failSyncs(failing);
    }
}
