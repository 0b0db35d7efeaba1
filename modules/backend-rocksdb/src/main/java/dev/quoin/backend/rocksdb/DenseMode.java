package dev.quoin.backend.rocksdb;

import dev.quoin.api.host.Meters;
import dev.quoin.api.storage.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.rocksdb.RocksDBException;

/**
 * Chooses the compression from the values that are written, for {@code --rocksdb-compression=auto}. Only the writer
 * thread may call {@link #observe}.
 *
 * <p>Large values such as Kubernetes objects differ little from their neighbors, which are other versions of the key or
 * objects of the same owner. If they make up most of the writes, the store is dense: it keeps them together in blocks
 * that zstd compresses, and not in blob files. With small or encrypted values, that would only cost CPU time. The mode
 * affects only new files, and every release reads both kinds. Its marker file is therefore not synced.
 *
 * <p>A store stays dense. Otherwise a compaction could multiply the size of its input, and fill the disk.
 */
final class DenseMode {
    private static final System.Logger LOG = System.getLogger(DenseMode.class.getName());
    static final String MARKER = "DENSE";

    private static final int LARGE_BYTES = 2 << 10;

    /** A larger value counts as this size, so that a few uploads do not decide the mode for good. */
    private static final int MAX_COUNTED_BYTES = 128 << 10;
    /** The amount of writes after which the mode is decided. */
    private static final long PERIOD_BYTES = 8 << 20;

    /** The share of large, compressible values that makes the store dense. */
    private static final double DECIDING_SHARE = 0.6;

    /** The number of bytes that are sampled from a large value. */
    private static final int SAMPLES = 64;

    /** Half of all random bytes have the high bit set, and few bytes of text and protobuf do. */
    private static final int MAX_HIGH_SAMPLES = SAMPLES / 4;

    private final RocksdbStore store;
    private final RocksdbConfig config;
    private final List<Table> tables;

    private long writtenBytes;
    private long compressibleBytes;
    private boolean observes;
    private volatile boolean isDense;

    DenseMode(RocksdbStore store, RocksdbConfig config, List<Table> tables, Meters meters) {
        this.store = store;
        this.config = config;
        this.tables = tables;
        isDense = isOn(config, store.directory());
        observes = config.adaptsCompression() && !isDense;
        meters.gauge("quoin_rocksdb_dense", "Whether automatic compression has selected zstd.", () -> isDense ? 1 : 0);
    }

    /** Returns true if the store in a directory must be opened as a dense store. */
    static boolean isOn(RocksdbConfig config, Path directory) {
        return config.adaptsCompression() && Files.exists(directory.resolve(MARKER));
    }

    /** Observes a value that is written. */
    void observe(byte[] key, byte[] value) {
        if (!observes) {
            return;
        }
        int counted = Math.min(value.length, MAX_COUNTED_BYTES);
        writtenBytes += key.length + counted;
        if (value.length >= LARGE_BYTES && looksCompressible(value)) {
            compressibleBytes += counted;
        }
        if (writtenBytes >= PERIOD_BYTES) {
            if (compressibleBytes > DECIDING_SHARE * writtenBytes) {
                turnOn();
            }
            writtenBytes = 0;
            compressibleBytes = 0;
        }
    }

    private static boolean looksCompressible(byte[] value) {
        int high = 0;
        int step = value.length / SAMPLES;
        for (int i = 0; i < SAMPLES; i++) {
            high += value[i * step] < 0 ? 1 : 0;
        }
        return high <= MAX_HIGH_SAMPLES;
    }

    /** Sets options of a table, and returns true, unless the dense options must stay. Thread-safe. */
    synchronized boolean setUnlessDense(Table table, Map<String, String> options) throws RocksDBException {
        if (!isDense) {
            store.db().setOptions(store.families().of(table), NativeOptions.byName(options));
        }
        return !isDense;
    }

    /** Returns the tables of the store. */
    List<Table> tables() {
        return tables;
    }

    /** Ignores failures, which a full disk causes: a committed entry must be applied in any case. */
    private synchronized void turnOn() {
        try {
            for (Table table : tables) {
                store.db()
                        .setOptions(
                                store.families().of(table), NativeOptions.byName(options(config, table.seldomRead())));
            }
            Files.write(store.directory().resolve(MARKER), new byte[0]);
            observes = false;
            isDense = true;
            LOG.log(System.Logger.Level.INFO, "most writes are large and compressible; the store now uses zstd");
        } catch (RocksDBException | IOException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot change the compression of the store: " + e);
        }
    }

    /** Returns the options of a dense table. They must replace every option that {@link DeferredMerges} has set. */
    static Map<String, String> options(RocksdbConfig config, boolean seldomRead) {
        // Compression shrinks the files tenfold, but not the work of merging them. Smaller levels limit that work, and
        // so does waiting for more flushes, because merging them rewrites the whole next level.
        return Map.of(
                "compression_per_level",
                "kZSTD" + ":kZSTD".repeat(NativeOptions.LEVELS - 1),
                "compression_opts",
                "{level=1}",
                "enable_blob_files",
                "false",
                "bottommost_file_compaction_delay",
                "0",
                "level0_file_num_compaction_trigger",
                Integer.toString(NativeOptions.MANY_FILES),
                "level0_slowdown_writes_trigger",
                Integer.toString(3 * NativeOptions.MANY_FILES),
                "level0_stop_writes_trigger",
                Integer.toString(4 * NativeOptions.MANY_FILES),
                "max_bytes_for_level_base",
                Long.toString(config.fileSize() / 2),
                "target_file_size_base",
                Long.toString(config.fileSize() / 4),
                "block_based_table_factory",
                "{block_size=" + blockBytes(config, seldomRead) + "}");
    }

    /** Returns the block size of a dense table. Larger blocks compress better, but each lookup decodes a whole one. */
    static long blockBytes(RocksdbConfig config, boolean seldomRead) {
        return seldomRead ? 4 * config.blockSize() : config.blockSize();
    }
}
