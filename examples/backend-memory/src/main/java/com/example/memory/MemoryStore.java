package com.example.memory;

import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.StorageStats;
import dev.quoin.api.storage.Table;
import dev.quoin.backend.support.DirectoryLock;
import dev.quoin.backend.support.layered.BaseStore;
import dev.quoin.backend.support.layered.BaseView;
import dev.quoin.backend.support.layered.Memtable;
import java.nio.file.Path;
import java.util.List;

/**
 * The storage engine, which provides durable transactions and snapshots. A transaction builds a new immutable state,
 * writes it to the file, and then publishes it. A snapshot is therefore just a reference to a state.
 */
final class MemoryStore implements BaseStore {
    private final DirectoryLock lock;
    private final StateFile file;
    private final List<Table> tables;
    private volatile State state;

    private MemoryStore(DirectoryLock lock, StateFile file, List<Table> tables) {
        this.lock = lock;
        this.file = file;
        this.tables = tables;
        this.state = file.read();
    }

    /** Opens the store and locks its directory against other owners. The lock is released if the process exits. */
    static MemoryStore open(StorageBackendContext context) {
        DirectoryLock lock = DirectoryLock.acquire(context.directory());
        try {
            return new MemoryStore(lock, new StateFile(context.directory()), context.tables());
        } catch (RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    @Override
    public long appliedIndex() {
        return state.applied();
    }

    @Override
    public BaseView openView() {
        return new MemoryView(state);
    }

    @Override
    public void apply(Memtable writes, long appliedIndex) {
        State next = state.with(tables, writes, appliedIndex);
        file.write(next);
        state = next;
    }

    @Override
    public long diskBytes() {
        return file.size();
    }

    @Override
    public long inUseBytes() {
        return file.size();
    }

    /** Reports off-heap memory use as unknown, since this store tracks none. */
    @Override
    public long memoryBytes() {
        return StorageStats.UNKNOWN;
    }

    /** Always throws, because the provider does not declare the checkpoint capability. */
    @Override
    public void checkpoint(Path target) {
        throw new UnsupportedOperationException("this backend does not support checkpoints");
    }

    @Override
    public void close() {
        lock.close();
    }
}
