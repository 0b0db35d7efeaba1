package dev.quoin.backend.rocksdb;

import dev.quoin.api.storage.BulkLoad;
import dev.quoin.api.storage.StorageException;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.CompactionOptionsUniversal;
import org.rocksdb.CompactionStyle;
import org.rocksdb.FlushOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.VectorMemTableConfig;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * An external sort in a temporary database. Each memtable becomes a compressed run on a background thread, and one
 * iterator merges the runs. Runs are merged earlier only if there are too many for the memory or the file descriptors.
 */
final class RunSorter implements BulkLoad.Sorter {
    private static final long MAX_RUN_BYTES = 64 << 20;
    private static final int BLOCK_BYTES = 128 << 10;
    private static final int BATCH_BYTES = 256 << 10;
    private static final int INDEX_CACHE_BYTES = 4 << 20;
    private static final int MIN_RUNS = 8;

    private final NativeObjects natives = new NativeObjects();
    private final RocksdbConfig config;
    private final DiskSpaceGuard diskSpace;
    private final BiConsumer<byte[], byte[]> observer;
    private final Path directory;
    private final long runBytes;
    private final RocksDB db;
    private final WriteOptions writeOptions;
    private final WriteBatch batch;
    private long batchBytes;
    private long largestBlock = BLOCK_BYTES;

    RunSorter(RocksdbConfig config, Path store, DiskSpaceGuard diskSpace, BiConsumer<byte[], byte[]> observer) {
        this.config = config;
        this.diskSpace = diskSpace;
        this.observer = observer;
        // Two memtables take the place of the new store's cache, which is still empty.
        runBytes = Math.min(MAX_RUN_BYTES, config.blockCacheSize() / 2);
        directory = Scratch.create(store);
        writeOptions = natives.add(new WriteOptions().setDisableWAL(true));
        batch = natives.add(new WriteBatch());
        try {
            db = natives.add(RocksDB.open(options(), directory.toString()));
            limitRuns();
        } catch (RocksDBException e) {
            StorageException failure = Errors.of(directory, e);
            close();
            throw failure;
        }
    }

    private Options options() {
        return natives.add(new Options())
                .setCreateIfMissing(true)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setAvoidFlushDuringShutdown(true)
                .setAllowFAllocate(false)
                .setAllowConcurrentMemtableWrite(false)
                .setMemTableConfig(new VectorMemTableConfig()) // sorted by the flush, not by the caller's thread
                .setWriteBufferSize(runBytes)
                .setCompressionType(config.compression())
                .setNumLevels(1)
                .setCompactionStyle(CompactionStyle.UNIVERSAL)
                .setCompactionOptionsUniversal(
                        natives.add(new CompactionOptionsUniversal()).setMaxSizeAmplificationPercent(Integer.MAX_VALUE))
                .setCompactionReadaheadSize(0) // would be allocated for each run
                .setTableFormatConfig(new BlockBasedTableConfig()
                        .setBlockSize(BLOCK_BYTES)
                        .setIndexType(IndexType.kTwoLevelIndexSearch)
                        .setBlockCache(natives.add(new LRUCache(INDEX_CACHE_BYTES))));
    }

    /** A merge holds one open file and one block for each run. */
    private void limitRuns() throws RocksDBException {
        int runs = Math.max(MIN_RUNS, (int) Math.min(config.openFiles(), 2 * config.blockCacheSize() / largestBlock));
        db.setOptions(MutableColumnFamilyOptions.builder()
                .setLevel0FileNumCompactionTrigger(runs)
                .setLevel0SlowdownWritesTrigger(runs + MIN_RUNS)
                .setLevel0StopWritesTrigger(runs + MIN_RUNS)
                .build());
    }

    @Override
    public void add(byte[] key, byte[] value) {
        observer.accept(key, value);
        try {
            batch.put(key, value);
            batchBytes += key.length + value.length;
            if (value.length > largestBlock + BLOCK_BYTES) {
                largestBlock = value.length;
                limitRuns();
            }
            if (batchBytes > BATCH_BYTES) {
                writeBatch();
            }
        } catch (RocksDBException e) {
            throw Errors.of(directory, e);
        }
    }

    private void writeBatch() throws RocksDBException {
        // The result of a merge needs as much space as its runs.
        diskSpace.requireFor(db.getLongProperty("rocksdb.live-sst-files-size")
                + 2 * db.getLongProperty("rocksdb.cur-size-all-mem-tables"));
        db.write(writeOptions, batch);
        batch.clear();
        batchBytes = 0;
    }

    @Override
    public void drain(BiConsumer<byte[], byte[]> visitor) {
        try (FlushOptions flush = new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true);
                ReadOptions read = new ReadOptions().setFillCache(false)) {
            writeBatch();
            db.flush(flush);
            try (RocksIterator rows = db.newIterator(read)) {
                for (rows.seekToFirst(); rows.isValid(); rows.next()) {
                    visitor.accept(rows.key(), rows.value());
                }
                rows.status();
            }
        } catch (RocksDBException e) {
            throw Errors.of(directory, e);
        }
    }

    @Override
    public void close() {
        natives.close();
        Scratch.remove(directory);
    }
}
