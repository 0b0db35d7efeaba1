package dev.quoin.backend.rocksdb;

import dev.quoin.api.host.KnobSettings;
import dev.quoin.api.storage.BulkLoad;
import dev.quoin.api.storage.FileTransfer;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.StorageStats;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.backend.support.StoreLife;
import java.nio.file.Path;
import java.util.Optional;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** An open RocksDB store. */
final class RocksdbBackend implements StorageBackend {
    private final RocksdbStore store;
    private final RocksdbConfig config;
    private final NativeObjects natives;
    private final DenseMode dense;
    private final DurableMark mark;
    private final DiskSpaceGuard room;
    private final Maintenance maintenance;
    private final TombstoneCleaner cleaner;
    private final StoreLife lifecycle;
    private final Snapshots snapshots;
    private final CommitPath commits;
    private final DiscardedRanges discards;
    private final FlushOptions flushOptions;
    private final boolean readOnly;
    private final Object syncing = new Object();

    RocksdbBackend(
            RocksdbStore store,
            RocksdbConfig config,
            NativeOptions options,
            DenseMode dense,
            DurableMark mark,
            long index,
            boolean readOnly,
            NativeObjects natives) {
        this.store = store;
        this.config = config;
        this.dense = dense;
        this.mark = mark;
        this.readOnly = readOnly;
        this.natives = natives;
        this.lifecycle = new StoreLife(store.directory().toString(), index);
        this.snapshots = new Snapshots(store.db(), lifecycle.gate());
        this.discards = new DiscardedRanges(store, dense.tables(), snapshots);
        this.room = options.diskSpace;
        this.commits = new CommitPath(store, lifecycle, snapshots, discards, room, this::flush, natives);
        this.maintenance = new Maintenance(store, options, discards);
        flushOptions = natives.add(new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true));
        DeferredMerges merges = new DeferredMerges(store, dense, discards, config, Tuning.of(KnobSettings.ofProcess()));
        cleaner = new TombstoneCleaner(
                store, lifecycle, maintenance, room, merges, discards, commits::committed, config.fileSize());
        if (!readOnly) {
            cleaner.start();
        }
    }

    @Override
    public ReadView openView() {
        synchronized (lifecycle.gate()) {
            lifecycle.gate().check();
            return new RocksdbView(store, lifecycle.gate(), snapshots.current());
        }
    }

    @Override
    public WriteTxn begin() {
        return lifecycle.begin(() -> new RocksdbWriteTxn(store, lifecycle.gate(), snapshots.latest(), commits, dense));
    }

    @Override
    public long appliedIndex() {
        return lifecycle.appliedIndex();
    }

    @Override
    public long durableIndex() {
        return lifecycle.durableIndex();
    }

    @Override
    public long sync() {
        return lifecycle.sync(this::flush);
    }

    private long flush() {
        if (readOnly) {
            return lifecycle.lastDurable();
        }
        synchronized (syncing) {
            long start = System.nanoTime();
            long index = lifecycle.lastApplied();
            long bytes = commits.committed();
            try {
                room.requireFor(maintenance.unflushed());
                commits.requireWritable();
                long sequence = store.db().getLatestSequenceNumber();
                store.db().flush(flushOptions, store.families().all());
                discards.flushed(sequence);
                discards.unlink();
            } catch (RocksDBException e) {
                throw Errors.ofWrite(store.directory(), e);
            }
            commits.flushed(bytes);
            mark.advance(index);
            lifecycle.durable(index);
            lifecycle.syncs().since(start);
            maintenance.compactIfDiskIsTight();
            return lifecycle.lastDurable();
        }
    }

    @Override
    public StorageStats stats() {
        return lifecycle.during(() -> maintenance.stats(lifecycle.commits(), lifecycle.syncs()));
    }

    @Override
    public boolean wantsSync() {
        return discards.awaitsFlush();
    }

    @Override
    public long skippedRecords() {
        return store.debts().total();
    }

    @Override
    public boolean failWhenFull() {
        return lifecycle.during(() -> {
            commits.failWhenFull();
            return true;
        });
    }

    @Override
    public int maxClientViews() {
        return Integer.MAX_VALUE;
    }

    @Override
    public long roomForDeletions() {
        return lifecycle.during(room::leftForDeletions);
    }

    @Override
    public long room() {
        return lifecycle.during(room::left);
    }

    @Override
    public void checkpoint(Path target) {
        lifecycle.during(() -> {
            flush();
            maintenance.checkpoint(target, lifecycle.lastDurable());
            return 0;
        });
    }

    @Override
    public void reclaim() {
        try {
            // A discarded range can be freed only when it is durable.
            if (wantsSync()) {
                sync();
            }
        } catch (StorageException e) {
            if (e.kind() != StorageException.Kind.FULL) {
                throw e;
            }
        }
        lifecycle.during(() -> {
            maintenance.reclaim();
            cleaner.defragmented();
            return 0;
        });
    }

    @Override
    public Optional<BulkLoad> bulkLoad() {
        return lifecycle.during(
                () -> Optional.of(new SstLoad(store, config, room, maintenance, this::observe, snapshots::retire)));
    }

    private void observe(byte[] key, byte[] value) {
        lifecycle.gate().check();
        commits.longKeys().prepareFor(key);
        dense.observe(key, value);
    }

    @Override
    public Optional<FileTransfer> fileTransfer() {
        return Optional.of(new Transfer());
    }

    void verifyFiles() {
        maintenance.verifyFiles();
    }

    @Override
    public void close() {
        cleaner.stop();
        lifecycle.close(maintenance::stop, this::flush, () -> {
            snapshots.close();
            natives.close();
        });
    }

    private final class Transfer implements FileTransfer {
        /** Must change with the set of transferred files, and with their meaning. */
        private static final int LAYOUT = 1;

        @Override
        public String format() {
            return "rocksdb " + RocksDB.rocksdbVersion() + ", layout " + LAYOUT + ", compression "
                    + (config.adaptsCompression()
                            ? "auto"
                            : config.compression().name());
        }

        @Override
        public FileTransfer.Export beginExport() {
            return lifecycle.during(() -> {
                if (room.isTight()) {
                    // A flush could then compact whole tables, which takes too long.
                    throw new StorageException(
                            StorageException.Kind.FULL, store.directory() + ": too little free space to pin the files");
                }
                flush();
                return new FileExport(store);
            });
        }

        @Override
        public FileTransfer.Import beginImport() {
            if (appliedIndex() != 0) {
                throw new IllegalStateException(store.directory() + ": only a new store can import files");
            }
            close();
            return new FileImport(config, store.directory());
        }
    }
}
