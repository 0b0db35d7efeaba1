package dev.quoin.backend.rocksdb;

import dev.quoin.api.storage.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.rocksdb.RocksDBException;

/**
 * Chooses the compression from the values that are written, for {@code --rocksdb-compression=auto}. Used only by the
 * writer thread.
 *
 * <p>Large values such as Kubernetes objects differ little from their neighbors, which are other versions of the key or
 * objects of the same owner. If they make up most of the writes, the store is dense: it keeps them together in blocks
 * that zstd compresses, and not in blob files. With small or encrypted values, that would only cost CPU time. The mode
 * affects only new files, and every release reads both kinds. Its marker file is therefore not synced.
 */
final class DenseMode {
    private static final System.Logger LOG = System.getLogger(DenseMode.class.getName());
    private static final String MARKER = "DENSE";

    private static final int LARGE_BYTES = 2 << 10;

    /** The amount of writes after which the mode is reconsidered. */
    private static final long PERIOD_BYTES = 8 << 20;

    /** The share of large values, compressible or not, that changes the mode. Small values change nothing. */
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
    private long incompressibleBytes;
    private boolean isOn;

    DenseMode(RocksdbStore store, RocksdbConfig config, List<Table> tables) {
        this.store = store;
        this.config = config;
        this.tables = tables;
        update(Files.exists(marker()));
    }

    private Path marker() {
        return store.directory().resolve(MARKER);
    }

    /** Observes a value that is written. */
    void observe(byte[] key, byte[] value) {
        writtenBytes += key.length + value.length;
        if (value.length >= LARGE_BYTES) {
            if (looksCompressible(value)) {
                compressibleBytes += value.length;
            } else {
                incompressibleBytes += value.length;
            }
        }
        if (writtenBytes >= PERIOD_BYTES) {
            if ((isOn ? incompressibleBytes : compressibleBytes) > DECIDING_SHARE * writtenBytes) {
                update(!isOn);
            }
            writtenBytes = 0;
            compressibleBytes = 0;
            incompressibleBytes = 0;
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

    /** Ignores failures, which a full disk causes: a committed entry must be applied in any case. */
    private void update(boolean wanted) {
        if (wanted == isOn || !config.adaptsCompression()) {
            return;
        }
        try {
            for (Table table : tables) {
                store.db().setOptions(store.families().of(table), NativeOptions.byName(options(table, wanted)));
            }
            if (wanted) {
                Files.write(marker(), new byte[0]);
            } else {
                Files.deleteIfExists(marker());
            }
            isOn = wanted;
        } catch (RocksDBException | IOException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot change the compression of the store: " + e);
        }
    }

    private Map<String, String> options(Table table, boolean dense) {
        String first = dense ? "kZSTD" : "kNoCompression";
        String others = dense ? ":kZSTD" : ":kLZ4Compression";
        // Compression shrinks the files tenfold, but not the work of merging them. Smaller levels limit that work.
        long baseBytes = dense ? config.fileSize() / 2 : config.fileSize() * NativeOptions.FILES_IN_BASE_LEVEL;
        long blockBytes = dense && table.seldomRead() ? 4 * config.blockSize() : config.blockSize();
        // A flush of a dense store is small, but merging it rewrites the whole next level.
        boolean waits = dense || table.seldomRead();
        return Map.of(
                "level0_file_num_compaction_trigger", Integer.toString(waits ? NativeOptions.MANY_FILES : 4),
                "level0_slowdown_writes_trigger", Integer.toString(waits ? 3 * NativeOptions.MANY_FILES : 20),
                "level0_stop_writes_trigger", Integer.toString(waits ? 4 * NativeOptions.MANY_FILES : 36),
                "compression_per_level",
                first + others.repeat(NativeOptions.LEVELS - 1),
                "compression_opts",
                dense ? "{level=1}" : "{level=32767}",
                "enable_blob_files",
                Boolean.toString(!dense && table.seldomRead()),
                "max_bytes_for_level_base",
                Long.toString(baseBytes),
                "target_file_size_base",
                Long.toString(dense ? config.fileSize() / 4 : config.fileSize()),
                "block_based_table_factory",
                "{block_size=" + blockBytes + "}");
    }
}
