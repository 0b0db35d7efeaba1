package dev.quoin.node;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageStats;
import dev.quoin.api.storage.WriteTxn;
import java.nio.file.Path;

/** A backend that reports when a view is opened and when space is reclaimed. */
record WatchedBackend(StorageBackend backend, Runnable viewOpened, Runnable reclaims) implements StorageBackend {
    @Override
    public ReadView openView() {
        viewOpened.run();
        return backend.openView();
    }

    @Override
    public WriteTxn begin() {
        return backend.begin();
    }

    @Override
    public long appliedIndex() {
        return backend.appliedIndex();
    }

    @Override
    public long durableIndex() {
        return backend.durableIndex();
    }

    @Override
    public long sync() {
        return backend.sync();
    }

    @Override
    public StorageStats stats() {
        return backend.stats();
    }

    @Override
    public void checkpoint(Path target) {
        backend.checkpoint(target);
    }

    @Override
    public void reclaim() {
        reclaims.run();
        backend.reclaim();
    }

    @Override
    public void close() {
        backend.close();
    }
}
