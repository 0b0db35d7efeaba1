package dev.quoin.backend.rocksdb;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigRange;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.config.MemoryPart;
import dev.quoin.api.config.MemoryShare;
import dev.quoin.api.support.Descriptors;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.rocksdb.CompressionType;

/**
 * The configuration of this backend.
 *
 * @param blockCacheSize the limit on all off-heap memory, in bytes
 * @param memtableSize the size of one table's memtable, in bytes
 * @param memtableTotalSize the total size of all memtables, in bytes. This memory counts toward {@code blockCacheSize}.
 * @param blobSize a value size, in bytes. In rarely read tables, values of at least this size go to blob files.
 * @param adaptsCompression true if {@link DenseMode} may replace the compression and the blob files
 */
record RocksdbConfig(
        long blockCacheSize,
        long memtableSize,
        long memtableTotalSize,
        long blockSize,
        long fileSize,
        long blobSize,
        CompressionType compression,
        boolean adaptsCompression,
        double bloomBits,
        int backgroundJobs,
        int openFiles,
        Optional<String> nativeLibraryDir) {
    /** A file may take at most 1/32 of the disk. */
    private static final long DISK_DIVISOR = 32;

    private static final long MIN_FILE_SIZE = 1L << 20;
    private static final long MIN_LOOKUP_BLOCK = 8 << 10;

    static final ConfigSpec SPEC = ConfigSpec.builder()
            .size(
                    "block-cache-size",
                    MemoryShare.of(MemoryPart.STORE, 1),
                    "128MiB",
                    "Off-heap memory limit for cached blocks, indexes, filters and memtables.",
                    ConfigRange.between("8MiB", "4TiB"))
            .size(
                    "memtable-size",
                    MemoryShare.atMostDefault(MemoryPart.STORE, 4),
                    "32MiB",
                    "Size at which the memtable of one table is flushed.",
                    ConfigRange.between("1MiB", "16GiB"))
            .size(
                    "memtable-total-size",
                    MemoryShare.atMostDefault(MemoryPart.STORE, 2),
                    "64MiB",
                    "Total memtable size that triggers a flush. Counts toward the block cache size.",
                    ConfigRange.between("1MiB", "1TiB"))
            .key(
                    "block-size",
                    ConfigType.BYTES,
                    "32KiB",
                    "Size of a data block before compression. Unless auto has selected zstd, sizes above 8 KiB are"
                            + " divided by up to 4 for the current keys. Heavy updates can halve the size for the"
                            + " history.",
                    ConfigRange.between("1KiB", "16MiB"))
            // A compaction holds the index of its output in memory, and with long keys that is most of the file.
            .size(
                    "file-size",
                    MemoryShare.atMostDefault(MemoryPart.STORE, 2),
                    "64MiB",
                    "Target size of data files.",
                    ConfigRange.between("1MiB", "64GiB"))
            .key(
                    "blob-size",
                    ConfigType.BYTES,
                    "2KiB",
                    "Size from which superseded values go to separate files (blobs), which compaction does"
                            + " not copy.",
                    ConfigRange.between("1B", "1GiB"))
            .choice(
                    "compression",
                    "auto",
                    List.of("auto", "none", "lz4", "zstd", "snappy"),
                    "Compression of data blocks. auto selects zstd for large values that compress, and else lz4.")
            .key(
                    "bloom-bits",
                    ConfigType.DECIMAL,
                    "10",
                    "Bits per key in the Bloom filters of data files; 0 for no filters.",
                    ConfigRange.between("0", "64"))
            .key(
                    "background-jobs",
                    ConfigType.INTEGER,
                    "2",
                    "Number of flush and compaction threads.",
                    ConfigRange.between("1", "64"))
            .key(
                    "open-files",
                    ConfigType.INTEGER,
                    Integer.toString(Math.min(512, Descriptors.maxStoreFiles())),
                    "Maximum number of open data files.",
                    ConfigRange.between("16", "1000000"))
            .key(
                    "native-library-dir",
                    ConfigType.TEXT,
                    null,
                    "Directory with the extracted native library. Default: the library is extracted to the"
                            + " temporary directory.")
            .advanced("memtable-size", "memtable-total-size", "block-size", "file-size", "blob-size")
            .build();

    /**
     * Returns a copy of this configuration whose file sizes are reduced if the disk is small, so that each compaction
     * step fits on the disk.
     */
    RocksdbConfig on(Path directory) {
        long disk = directory.toFile().getTotalSpace();
        long max = Math.max(MIN_FILE_SIZE, disk / DISK_DIVISOR);
        if (disk == 0 || memtableSize <= max && fileSize <= max) {
            return this;
        }
        return new RocksdbConfig(
                blockCacheSize,
                Math.min(memtableSize, max),
                memtableTotalSize,
                blockSize,
                Math.min(fileSize, max),
                blobSize,
                compression,
                adaptsCompression,
                bloomBits,
                backgroundJobs,
                openFiles,
                nativeLibraryDir);
    }

    /**
     * Returns the block size of the frequently read tables in a store that is not {@linkplain DenseMode dense}. Each
     * update looks up its key, and a cache miss reads and decodes a whole block.
     */
    long lookupBlockSize() {
        return Math.min(blockSize, Math.max(MIN_LOOKUP_BLOCK, blockSize / 4));
    }

    static RocksdbConfig from(ConfigValues values) {
        RocksdbConfig config = new RocksdbConfig(
                values.number("block-cache-size"),
                values.number("memtable-size"),
                values.number("memtable-total-size"),
                values.number("block-size"),
                values.number("file-size"),
                values.number("blob-size"),
                compression(values.text("compression")),
                values.text("compression").equals("auto"),
                values.decimal("bloom-bits"),
                (int) values.number("background-jobs"),
                openFiles(values),
                values.optionalText("native-library-dir"));
        if (config.memtableTotalSize > config.blockCacheSize) {
            throw new ConfigException("--rocksdb-memtable-total-size " + config.memtableTotalSize
                    + " is larger than --rocksdb-block-cache-size " + config.blockCacheSize
                    + ", which must include it");
        }
        return config;
    }

    private static int openFiles(ConfigValues values) {
        int wanted = (int) values.number("open-files");
        int granted = Descriptors.reserveStoreFiles(wanted);
        if (granted < wanted) {
            System.getLogger(RocksdbConfig.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "lowering --rocksdb-open-files from " + wanted + " to " + granted
                                    + ", because the limit on open files (ulimit -n) is " + Descriptors.limit());
        }
        return granted;
    }

    private static CompressionType compression(String name) {
        return switch (name) {
            case "none" -> CompressionType.NO_COMPRESSION;
            case "lz4", "auto" -> CompressionType.LZ4_COMPRESSION;
            case "zstd" -> CompressionType.ZSTD_COMPRESSION;
            case "snappy" -> CompressionType.SNAPPY_COMPRESSION;
            default -> throw new IllegalArgumentException(name);
        };
    }
}
