package dev.quoin.backend.rocksdb;

import java.lang.reflect.Constructor;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ChecksumType;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.Env;
import org.rocksdb.HyperClockCache;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBufferManager;

/** The RocksDB options of this backend. The comments explain deviations from the defaults. */
final class NativeOptions {
    private static final long MANIFEST_LIMIT = 16L << 20;
    private static final long MANIFEST_STEP = 64L << 10;
    private static final long INFO_LOG_LIMIT = 4L << 20;
    private static final int INFO_LOGS = 2;

    /**
     * The size of a memtable's filter, relative to the memtable. Even an empty table has one in memory. With default
     * flags, this gives 10 bits to each of 80,000 keys, and the store is usually synced before it has as many.
     */
    private static final double BLOOM_SHARE = 0.003;

    private static final long ARENA_BLOCK = 16 << 10;
    static final int LEVELS = 7;
    static final int FILES_IN_BASE_LEVEL = 4;
    static final int MANY_FILES = 16;

    /** Database and table options that have no working setter in the Java library. */
    private static final Properties DATABASE_BY_NAME = new Properties();

    private static final Properties TABLES_BY_NAME = new Properties();

    static {
        // The OPTIONS file is informational, and cannot be written on a full disk.
        DATABASE_BY_NAME.setProperty("fail_if_options_file_error", "false");
        // When a compaction replaces a file, evict the file's blocks immediately, so that they do not fill the cache.
        TABLES_BY_NAME.setProperty("uncache_aggressiveness", "1000");
        // A compaction builds a file's index in memory. Long keys may compress so well that the index dwarfs the data.
        TABLES_BY_NAME.setProperty("target_file_size_is_upper_bound", "true");
    }

    final Cache cache;
    final DBOptions database;
    final ColumnFamilyOptions tables;
    /**
     * Options for rarely read tables. Compaction waits for more files, and large values are stored in blob files so
     * that compaction does not copy them.
     */
    final ColumnFamilyOptions rarelyRead;
    /** The size of a memtable's Bloom filter. RocksDB counts the whole filter once the memtable has a record. */
    final long memtableFilterBytes;

    /** The size from which the values of rarely read tables go to blob files. */
    final long blobSize;

    /** Limits compactions to the free disk space. */
    final DiskSpaceGuard diskSpace;

    NativeOptions(RocksdbConfig config, Path directory, NativeObjects natives) throws RocksDBException {
        // Cache hits take no lock. Indexes, filters and memtables are charged to the cache, so the cache size also
        // limits their memory.
        cache = natives.add(new HyperClockCache(config.blockCacheSize(), 0, -1, false));
        database = natives.add(Objects.requireNonNull(DBOptions.getDBOptionsFromProps(DATABASE_BY_NAME)));
        memtableFilterBytes = (long) (config.memtableSize() * BLOOM_SHARE);
        blobSize = config.blobSize();
        diskSpace = new DiskSpaceGuard(directory, database, natives);
        durability();
        background(config, natives);
        opening(config);
        BlockBasedTableConfig format = format(config, natives);
        LongKeyMode.configure(format, directory);
        if (DenseMode.isOn(config, directory)) {
            tables = family(config, format, DenseMode.options(config, false), natives);
            format.setBlockSize(DenseMode.blockBytes(config, true));
            rarelyRead = family(config, format, DenseMode.options(config, true), natives);
            return;
        }
        format.setBlockSize(config.lookupBlockSize());
        tables = sparseFamily(config, format, natives);
        format.setBlockSize(config.blockSize());
        rarelyRead = sparseFamily(config, format, natives)
                .setLevel0FileNumCompactionTrigger(MANY_FILES)
                .setEnableBlobFiles(true)
                .setMinBlobSize(blobSize)
                .setBlobFileSize(config.fileSize())
                .setBlobCompressionType(config.compression());
    }

    /** Returns options for an open table. Uses reflection, because the Java library lacks setters for some. */
    static MutableColumnFamilyOptions byName(Map<String, String> options) {
        try {
            Constructor<MutableColumnFamilyOptions> byName =
                    MutableColumnFamilyOptions.class.getDeclaredConstructor(String[].class, String[].class);
            byName.setAccessible(true);
            return byName.newInstance(
                    options.keySet().toArray(String[]::new), options.values().toArray(String[]::new));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("unsupported version of rocksdbjni", e);
        }
    }

    private void durability() {
        database.setAtomicFlush(true) // across all tables, so the state on disk always ends at a commit boundary
                .setAvoidFlushDuringShutdown(true) // the backend syncs on close and reports the result
                .setParanoidChecks(true);
    }

    private void background(RocksdbConfig config, NativeObjects natives) {
        database.setEnv(Env.getDefault())
                .setMaxBackgroundJobs(config.backgroundJobs())
                .setWriteBufferManager(natives.add(new WriteBufferManager(config.memtableTotalSize(), cache)))
                .setBytesPerSync(1L << 20) // spreads a flush's write-back instead of leaving it all to the fsync
                // RocksDB logs a write stall while it holds the mutex that every new view needs. On a hung disk, that
                // warning would block all event loops.
                .setInfoLogLevel(InfoLogLevel.ERROR_LEVEL)
                .setMaxLogFileSize(INFO_LOG_LIMIT)
                .setKeepLogFileNum(INFO_LOGS)
                .setStatsDumpPeriodSec(0) // statistics are reported through the SPI
                .setStatsPersistPeriodSec(0)
                .setEnablePipelinedWrite(false)
                .setAllowConcurrentMemtableWrite(false); // there is a single writer
    }

    private void opening(RocksdbConfig config) {
        database.setCreateIfMissing(true)
                .setSkipStatsUpdateOnDbOpen(true) // the update would read every file
                .setMaxOpenFiles(config.openFiles()) // with a limit, only a few files are opened at startup
                .setMaxManifestFileSize(MANIFEST_LIMIT) // the whole manifest is read at startup
                .setManifestPreallocationSize(MANIFEST_STEP); // must fit when starting on a full disk
    }

    private ColumnFamilyOptions sparseFamily(
            RocksdbConfig config, BlockBasedTableConfig format, NativeObjects natives) {
        return family(config, format, Map.of(), natives)
                // Any table may have collected many flushes, also before a restart: see DeferredMerges.
                .setLevel0SlowdownWritesTrigger(3 * MANY_FILES)
                .setLevel0StopWritesTrigger(4 * MANY_FILES)
                .setCompressionPerLevel(compression(config.compression()))
                .setTargetFileSizeBase(config.fileSize())
                .setMaxBytesForLevelBase(config.fileSize() * FILES_IN_BASE_LEVEL);
    }

    private ColumnFamilyOptions family(
            RocksdbConfig config, BlockBasedTableConfig format, Map<String, String> byName, NativeObjects natives) {
        Properties properties = new Properties();
        properties.putAll(TABLES_BY_NAME);
        properties.putAll(byName);
        return natives.add(Objects.requireNonNull(ColumnFamilyOptions.getColumnFamilyOptionsFromProps(properties)))
                .setWriteBufferSize(config.memtableSize())
                .setArenaBlockSize(ARENA_BLOCK) // whole blocks count toward the store's size
                .setMaxWriteBufferNumber(4)
                .setMemtablePrefixBloomSizeRatio(BLOOM_SHARE) // most lookups miss the memtables
                .setMemtableWholeKeyFiltering(true)
                .setForceConsistencyChecks(true)
                .setTableFormatConfig(format)
                .setMaxCompactionBytes(diskSpace.maxCompactionStep());
    }

    /** Returns the compression per level. Level 0 is uncompressed, because compaction soon rewrites its files. */
    private static List<CompressionType> compression(CompressionType chosen) {
        List<CompressionType> levels = new ArrayList<>(Collections.nCopies(LEVELS, chosen));
        levels.set(0, CompressionType.NO_COMPRESSION);
        return levels;
    }

    private BlockBasedTableConfig format(RocksdbConfig config, NativeObjects natives) {
        BlockBasedTableConfig format = new BlockBasedTableConfig()
                .setBlockCache(cache)
                .setBlockSize(config.blockSize())
                .setUseDeltaEncoding(false) // scans need not reassemble keys; compression removes the shared prefixes
                .setCacheIndexAndFilterBlocks(true)
                .setCacheIndexAndFilterBlocksWithHighPriority(true)
                // Partition the index, so that the index of a large file does not evict everything else from the cache.
                .setIndexType(IndexType.kTwoLevelIndexSearch)
                .setPartitionFilters(config.bloomBits() > 0)
                .setMetadataBlockSize(4096)
                .setOptimizeFiltersForMemory(true)
                .setChecksumType(ChecksumType.kXXH3)
                .setFormatVersion(6); // checksums the footer and detects misplaced blocks
        if (config.bloomBits() > 0) {
            format.setFilterPolicy(natives.add(new BloomFilter(config.bloomBits())));
        }
        return format;
    }
}
