package dev.quoin.backend.rocksdb;

import dev.quoin.api.storage.BulkLoad;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.Table;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.EnvOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;

/** Writes sorted records straight into data files, and adds those to the last level of their tables. */
final class SstLoad implements BulkLoad {
    private static final int MAX_KEY_BYTES = 65_535;

    private final RocksdbStore store;
    private final RocksdbConfig config;
    private final DiskSpaceGuard diskSpace;
    private final Maintenance maintenance;
    private final BiConsumer<byte[], byte[]> observer;
    private final Runnable loaded;
    private final Path directory;
    private final Map<Table, TableFiles> tables = new LinkedHashMap<>();

    /**
     * Starts a load.
     *
     * @param observer adapts the store's options to a record, before the record is written
     * @param loaded makes new views see the records
     */
    SstLoad(
            RocksdbStore store,
            RocksdbConfig config,
            DiskSpaceGuard diskSpace,
            Maintenance maintenance,
            BiConsumer<byte[], byte[]> observer,
            Runnable loaded) {
        this.store = store;
        this.config = config;
        this.diskSpace = diskSpace;
        this.maintenance = maintenance;
        this.observer = observer;
        this.loaded = loaded;
        this.directory = Scratch.create(store.directory());
    }

    @Override
    public Sorter newSorter() {
        return new RunSorter(config, directory, diskSpace, observer);
    }

    @Override
    public void append(Table table, byte[] key, byte[] value) {
        observer.accept(key, value);
        try {
            tables.computeIfAbsent(table, TableFiles::new).append(key, value);
        } catch (RocksDBException e) {
            throw store.error(e);
        }
    }

    @Override
    public void finish() {
        try {
            for (TableFiles table : tables.values()) {
                table.ingest();
            }
        } catch (RocksDBException e) {
            throw store.error(e);
        }
        loaded.run();
    }

    @Override
    public void close() {
        tables.values().forEach(table -> table.natives.close());
        Scratch.remove(directory);
    }

    private final class TableFiles {
        private final Table table;
        private final ColumnFamilyHandle family;
        private final NativeObjects natives = new NativeObjects();
        private final List<String> paths = new ArrayList<>();
        private @Nullable SstFileWriter file;
        private long maxFileBytes;
        private long keyBytesInFile;
        private long valueBytes;
        private long blobBytes;
        private boolean usesBlobs;
        private byte[] lastKey = {};

        TableFiles(Table table) {
            this.table = table;
            this.family = store.families().of(table);
        }

        /** With two threads, the caller fills the next block while another thread compresses the last. */
        private void compressOn(int threads) throws RocksDBException {
            String option = "{parallel_threads=" + threads + "}";
            store.db().setOptions(family, NativeOptions.byName(Map.of("compression_opts", option)));
        }

        void append(byte[] key, byte[] value) throws RocksDBException {
            if (key.length > MAX_KEY_BYTES || Arrays.compareUnsigned(key, lastKey) <= 0) {
                throw new IllegalArgumentException(
                        "a key of " + key.length + " bytes is invalid or out of order in table " + table.name());
            }
            SstFileWriter open = file == null ? beginFile() : file;
            open.put(key, value);
            lastKey = key;
            valueBytes += value.length;
            blobBytes += value.length >= config.blobSize() ? value.length : 0;
            keyBytesInFile += key.length;
            // The index of a file is built in memory, and long keys may compress so well that it dwarfs the data.
            if (Math.max(keyBytesInFile, open.fileSize()) >= maxFileBytes) {
                endFile();
            }
        }

        private SstFileWriter beginFile() throws RocksDBException {
            // The Java library has no setter for this option, so it is copied from the table. A table that fits into
            // one file is not worth a thread.
            boolean isParallel = !paths.isEmpty();
            if (isParallel) {
                compressOn(2);
            }
            ColumnFamilyOptions current = natives.add(family.getDescriptor().getOptions());
            if (isParallel) {
                compressOn(1);
            }
            maxFileBytes = current.targetFileSizeBase();
            usesBlobs = current.enableBlobFiles();
            keyBytesInFile = 0;
            Options options = natives.add(new Options(natives.add(new DBOptions()), current));
            SstFileWriter begun = natives.add(new SstFileWriter(natives.add(new EnvOptions()), options));
            paths.add(directory.resolve(table.name() + "-" + paths.size()).toString());
            begun.open(paths.getLast());
            file = begun;
            return begun;
        }

        private void endFile() throws RocksDBException {
            if (file != null) {
                file.finish();
                file = null;
                natives.close();
            }
        }

        void ingest() throws RocksDBException {
            endFile();
            try (IngestExternalFileOptions options = new IngestExternalFileOptions().setMoveFiles(true)) {
                store.db().ingestExternalFile(family, paths, options);
            }
            // Only a compaction moves values to blob files. If they stayed in the last level, that level would dwarf
            // the others, deletions would rarely reach it, and their space would not be freed.
            if (usesBlobs && blobBytes > valueBytes / 2) {
                try {
                    maintenance.reclaim(List.of(family));
                } catch (StorageException e) {
                    // The data is complete without the compaction.
                    if (e.kind() != StorageException.Kind.FULL) {
                        throw e;
                    }
                }
            }
        }
    }
}
