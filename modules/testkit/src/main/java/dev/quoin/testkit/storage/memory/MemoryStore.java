package dev.quoin.testkit.storage.memory;

import dev.quoin.api.storage.StorageException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One directory of the simulated disk: its durable state, its unsynced commits, and the backend that has it open. */
@SuppressWarnings("ReferenceEquality") // Each commit has a state object of its own.
final class MemoryStore {
    private final Path directory;
    private final Deque<MemoryState> unsynced = new ArrayDeque<>();

    /** The state that survives every crash. */
    private MemoryState durable;

    /** The state of the last sync that has begun. */
    private MemoryState syncing;

    private @Nullable MemoryBackend opener;
    private boolean failing;

    MemoryStore(Path directory) {
        this(directory, MemoryState.EMPTY);
    }

    MemoryStore(Path directory, MemoryState durable) {
        this.directory = directory;
        this.durable = durable;
        this.syncing = durable;
    }

    synchronized MemoryState acquire(MemoryBackend backend) {
        if (opener != null) {
            throw new StorageException(StorageException.Kind.LOCKED, directory + ": another process holds the store");
        }
        opener = backend;
        finishSyncs();
        return durable;
    }

    synchronized void release(MemoryBackend backend) {
        if (opener == backend) {
            opener = null;
        }
    }

    synchronized void committed(MemoryState state) {
        unsynced.addLast(state);
    }

    /** @param timing runs the completion of the sync, at once or after the time that the sync takes */
    synchronized MemoryState sync(Consumer<Runnable> timing) {
        if (failing) {
            throw new StorageException(StorageException.Kind.IO, directory + ": Input/output error");
        }
        if (!unsynced.isEmpty()) {
            MemoryState last = unsynced.getLast();
            syncing = last;
            timing.accept(() -> finish(last));
        }
        return syncing;
    }

    /** Has no effect if a later sync or a crash came first. */
    private synchronized void finish(MemoryState synced) {
        if (unsynced.stream().anyMatch(state -> state == synced)) {
            do {
                durable = unsynced.removeFirst();
            } while (durable != synced);
        }
    }

    synchronized void finishSyncs() {
        finish(syncing);
    }

    /** Returns the state that the caller of the last sync sees as durable. */
    synchronized MemoryState lastSynced() {
        return syncing;
    }

    synchronized MemoryState durable() {
        return durable;
    }

    synchronized int unsynced() {
        return unsynced.size();
    }

    synchronized void failSyncs(boolean failing) {
        this.failing = failing;
    }

    synchronized void crash(int surviving) {
        for (int i = 0; i < surviving; i++) {
            durable = unsynced.removeFirst();
        }
        unsynced.clear();
        syncing = durable;
        if (opener != null) {
            opener.die();
            opener = null;
        }
    }
}
