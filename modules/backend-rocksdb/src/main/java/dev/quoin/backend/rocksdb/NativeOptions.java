package dev.quoin.backend.rocksdb;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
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
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBufferManager;

/** RocksDB's options as this backend needs them; each says why it differs from the default. */
final class NativeOptions {
    private static final long MANIFEST_LIMIT = 16L << 20;
    private static final long MANIFEST_STEP = 64L << 10;
    private static final long INFO_LOG_LIMIT = 4L << 20;
    private static final int INFO_LOGS = 2;

    private static final double BLOOM_SHARE = 0.02;
    private static final long ARENA_BLOCK = 16 << 10;
    private static final int LEVELS = 7;
    private static final int MANY_FILES = 16;

    /** Options of the database and of its tables for which the library has no method that works. */
    private static final Properties DATABASE_BY_NAME = new Properties();

    private static final Properties TABLES_BY_NAME = new Properties();

    static {
        // The file of options is for people to read, and a full disk has no room for it.
        DATABASE_BY_NAME.setProperty("fail_if_options_file_error", "false");
        // Blocks of files that a compaction has replaced leave the cache at once, instead of filling it up to its
        // limit.
        TABLES_BY_NAME.setProperty("uncache_aggressiveness", "1000");
    }

    final Cache cache;
    final DBOptions database;
    final ColumnFamilyOptions tables;
    /**
     * For tables that are seldom read: their files are merged later, when there are more of them, and their large
     * values lie apart, so that merging does not copy them.
     */
    final ColumnFamilyOptions seldomRead;
    /** The size of the filter that a memtable gets with its first record, whatever else is in it. */
    final long memtableFilterBytes;

    /** Keeps compactions within what is free on the disk. */
    final Room room;

    NativeOptions(RocksdbConfig config, Path directory, NativeObjects natives) throws RocksDBException {
        // does not lock on a hit; charged for indexes, filters and memtables too, so that it bounds them all
        cache = natives.add(new HyperClockCache(config.blockCacheSize(), 0, -1, false));
        database = natives.add(Objects.requireNonNull(DBOptions.getDBOptionsFromProps(DATABASE_BY_NAME)));
        memtableFilterBytes = (long) (config.memtableSize() * BLOOM_SHARE);
        room = new Room(directory, database, natives);
        durability();
        background(config, natives);
        opening(config);
        BlockBasedTableConfig format = format(config, natives);
        tables = family(config, format, natives);
        seldomRead = family(config, format, natives)
                .setLevel0FileNumCompactionTrigger(MANY_FILES)
                .setLevel0SlowdownWritesTrigger(3 * MANY_FILES)
                .setLevel0StopWritesTrigger(4 * MANY_FILES)
                .setEnableBlobFiles(true)
                .setMinBlobSize(config.blobSize())
                .setBlobFileSize(config.fileSize())
                .setBlobCompressionType(config.compression());
    }

    private void durability() {
        database.setAtomicFlush(true) // of all tables together: what is on disk is the state after some whole commit
                .setAvoidFlushDuringShutdown(true) // the backend syncs itself, and reports how that ended
                .setParanoidChecks(true);
    }

    private void background(RocksdbConfig config, NativeObjects natives) {
        database.setEnv(Env.getDefault())
                .setMaxBackgroundJobs(config.backgroundJobs())
                .setWriteBufferManager(natives.add(new WriteBufferManager(config.memtableTotalSize(), cache)))
                .setBytesPerSync(
                        1L << 20) // spreads the write-back of a flush instead of leaving all of it to the fsync
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setMaxLogFileSize(INFO_LOG_LIMIT)
                .setKeepLogFileNum(INFO_LOGS)
                .setStatsDumpPeriodSec(0) // statistics go through the SPI
                .setStatsPersistPeriodSec(0)
                .setEnablePipelinedWrite(false)
                .setAllowConcurrentMemtableWrite(false); // one writer
    }

    private void opening(RocksdbConfig config) {
        database.setCreateIfMissing(true)
                .setSkipStatsUpdateOnDbOpen(true) // would read every file
                .setMaxOpenFiles(config.openFiles()) // when bounded, only a few files are opened at the start
                .setMaxManifestFileSize(MANIFEST_LIMIT) // the manifest is read whole at the start
                .setManifestPreallocationSize(MANIFEST_STEP); // a start on a full disk must find room for it
    }

    private ColumnFamilyOptions family(RocksdbConfig config, BlockBasedTableConfig format, NativeObjects natives) {
        return natives.add(Objects.requireNonNull(ColumnFamilyOptions.getColumnFamilyOptionsFromProps(TABLES_BY_NAME)))
                .setWriteBufferSize(config.memtableSize())
                .setArenaBlockSize(ARENA_BLOCK) // whole blocks count as the store's size
                .setMaxWriteBufferNumber(4)
                .setMemtablePrefixBloomSizeRatio(BLOOM_SHARE) // most lookups are for keys that are not in a memtable
                .setMemtableWholeKeyFiltering(true)
                .setForceConsistencyChecks(true)
                .setTableFormatConfig(format)
                .setCompressionPerLevel(compression(config.compression()))
                .setTargetFileSizeBase(config.fileSize())
                .setMaxCompactionBytes(room.mostAtOnce())
                .setMaxBytesForLevelBase(config.fileSize() * 4);
    }

    /** A compaction soon writes flushed files again, so they are not worth compressing. */
    private static List<CompressionType> compression(CompressionType chosen) {
        List<CompressionType> levels = new ArrayList<>(Collections.nCopies(LEVELS, chosen));
        levels.set(0, CompressionType.NO_COMPRESSION);
        return levels;
    }

    private BlockBasedTableConfig format(RocksdbConfig config, NativeObjects natives) {
        BlockBasedTableConfig format = new BlockBasedTableConfig()
                .setBlockCache(cache)
                .setBlockSize(config.blockSize())
                .setUseDeltaEncoding(
                        false) // whole keys: a scan need not put each together; compression takes their likeness out
                .setCacheIndexAndFilterBlocks(true)
                .setCacheIndexAndFilterBlocksWithHighPriority(true)
                .setPinL0FilterAndIndexBlocksInCache(true)
                // in partitions, so that a large file's index does not push out everything else
                .setIndexType(IndexType.kTwoLevelIndexSearch)
                .setPartitionFilters(config.bloomBits() > 0)
                .setMetadataBlockSize(4096)
                .setPinTopLevelIndexAndFilter(true)
                .setOptimizeFiltersForMemory(true)
                .setChecksumType(ChecksumType.kXXH3)
                .setFormatVersion(6); // checks the footer, and that a block is the one that was asked for
        if (config.bloomBits() > 0) {
            format.setFilterPolicy(natives.add(new BloomFilter(config.bloomBits())));
        }
        return format;
    }
}
