package dev.quoin.backend.rocksdb;

import dev.quoin.api.storage.Table;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.rocksdb.CompressionType;
import org.rocksdb.RocksDBException;

/**
 * Lets large tables merge their files less often while writes are heavy. Used only by the cleaner's thread.
 *
 * <p>A frequently read table collects more flushes. Each merge rewrites the whole next level, so waiting for 4 times as
 * many saves most of those writes. The base level grows by the same factor, which can save an intermediate level. But
 * each read must check the unmerged files, and a merge needs more free space. The usual options therefore return when
 * writes are light, space is short, or the table outgrows that base level. Its merges then save less than the writer's
 * lookups cost.
 *
 * <p>A rarely read table always waits for that many flushes. If the store has {@link DiscardedRanges}, such records are
 * short-lived and arrive one range at a time. A finished range should then move to the last level without a rewrite.
 * Flushes become a large share of the writes, so they are compressed too.
 *
 * <p>The triggers that stall writes never change: level 0 may have many files when this mode or the process ends.
 */
final class DeferredMerges {
    private static final System.Logger LOG = System.getLogger(DeferredMerges.class.getName());

    /** The largest merge in this mode, in files of the target size: the base level, and the flushes. */
    static final int MAX_MERGED_FILES = 2 * NativeOptions.MANY_FILES;

    /** Writes are heavy if they commit more than this in one of the cleaner's periods. */
    static final long HEAVY_BYTES = 32 << 20;

    /** RocksDB's default, in files of level 0. */
    private static final int USUAL_MERGE = 4;

    /** The number of files of a rarely read table that take the place of a usual one. */
    private static final int SMALL_FILES = 4;

    /** Exceeds the lifetime of a range under kube-apiserver, which compacts every 5 minutes. */
    private static final long LAST_LEVEL_DELAY_SECONDS = 15 * 60;

    interface TableSize {
        long of(Table table) throws RocksDBException;
    }

    interface OptionSetter {
        /** Returns false if the table must keep its options. */
        boolean set(Table table, Map<String, String> options) throws RocksDBException;
    }

    private enum Mode {
        USUAL,
        DEFERRED,
        /** A change has failed. RocksDB installs options before it writes its OPTIONS file, so they may apply. */
        UNKNOWN
    }

    private final List<Table> tables;
    private final RocksdbConfig config;
    private final TableSize size;
    private final BooleanSupplier hasDiscards;
    private final OptionSetter setter;
    private final Map<Table, Mode> modes = new HashMap<>();

    DeferredMerges(RocksdbStore store, DenseMode dense, DiscardedRanges discards, RocksdbConfig config, Tuning tuning) {
        this(
                tuning.deferMerges() ? dense.tables() : List.of(),
                config,
                table -> store.db().getLongProperty(store.families().of(table), "rocksdb.live-sst-files-size"),
                discards::exist,
                dense::setUnlessDense);
    }

    DeferredMerges(
            List<Table> tables,
            RocksdbConfig config,
            TableSize size,
            BooleanSupplier hasDiscards,
            OptionSetter setter) {
        this.tables = tables;
        this.config = config;
        this.size = size;
        this.hasDiscards = hasDiscards;
        this.setter = setter;
    }

    /** Returns true if the table may be deferring its merges. */
    boolean isOn(Table table) {
        return modes.getOrDefault(table, Mode.USUAL) != Mode.USUAL;
    }

    /** Sets the options of each table for the last period's writes, and the free space above the volume's reserve. */
    void update(long committedBytes, long freeBytes) throws RocksDBException {
        // Entering takes more than staying, so that neither a varying load nor a merge's own output flips the mode.
        long mergeBytes = MAX_MERGED_FILES * config.fileSize();
        boolean mayEnter = committedBytes > HEAVY_BYTES && freeBytes > 3 * mergeBytes;
        boolean mayStay = committedBytes > HEAVY_BYTES / 2 && freeBytes > 2 * mergeBytes;
        for (Table table : tables) {
            boolean gains = table.seldomRead()
                    ? hasDiscards.getAsBoolean() && canKeepSmallFilesOpen(table)
                    : fitsBaseLevel(table);
            boolean defers = gains && (isOn(table) ? mayStay : mayEnter) && size.of(table) > config.fileSize();
            Mode wanted = defers ? Mode.DEFERRED : Mode.USUAL;
            if (wanted != modes.getOrDefault(table, Mode.USUAL)) {
                modes.put(table, change(table, wanted));
            }
        }
    }

    /** In this mode, the table also has its unmerged flushes. */
    private boolean fitsBaseLevel(Table table) throws RocksDBException {
        return size.of(table) <= (isOn(table) ? MAX_MERGED_FILES : NativeOptions.MANY_FILES) * config.fileSize();
    }

    /** A history that is no longer compacted could otherwise get so many files that each read must reopen some. */
    private boolean canKeepSmallFilesOpen(Table table) throws RocksDBException {
        return size.of(table) / (config.fileSize() / SMALL_FILES) < config.openFiles();
    }

    /** Returns the resulting mode. */
    private Mode change(Table table, Mode wanted) {
        boolean defers = wanted == Mode.DEFERRED;
        Map<String, String> options = table.seldomRead() ? discardingOptions(defers) : lookupOptions(defers);
        try {
            return setter.set(table, options) ? wanted : Mode.USUAL;
        } catch (RocksDBException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot change the merge options of the store: " + e.getMessage());
            return Mode.UNKNOWN;
        }
    }

    private Map<String, String> lookupOptions(boolean defers) {
        int merge = defers ? NativeOptions.MANY_FILES : USUAL_MERGE;
        int filesInBaseLevel = defers ? NativeOptions.MANY_FILES : NativeOptions.FILES_IN_BASE_LEVEL;
        return Map.of(
                "level0_file_num_compaction_trigger", Integer.toString(merge),
                "max_bytes_for_level_base", Long.toString(filesInBaseLevel * config.fileSize()));
    }

    private Map<String, String> discardingOptions(boolean defers) {
        Map<String, String> options = new HashMap<>();
        // A file that crosses the border of a range is merged again with the unfinished range.
        options.put("target_file_size_base", Long.toString(config.fileSize() / (defers ? SMALL_FILES : 1)));
        // RocksDB rewrites a file that has moved to the last level, even if only to clear its sequence numbers.
        options.put("bottommost_file_compaction_delay", Long.toString(defers ? LAST_LEVEL_DELAY_SECONDS : 0));
        if (config.compression() == CompressionType.LZ4_COMPRESSION) {
            // A seek decodes one block of each flush. With half the block size, it costs no more than uncompressed.
            String flushes = defers ? "kLZ4Compression" : "kNoCompression";
            options.put("compression_per_level", flushes + ":kLZ4Compression".repeat(NativeOptions.LEVELS - 1));
            options.put("block_based_table_factory", "{block_size=" + config.blockSize() / (defers ? 2 : 1) + "}");
        }
        return options;
    }
}
