package dev.quoin.backend.rocksdb;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDBException;

/**
 * Keeps the indexes of a store with long keys out of memory. Used only by the writer thread.
 *
 * <p>The top level of each file's index is normally pinned in the cache, which saves about 15% of a get's CPU time.
 * With keys of up to 512 bytes, that level is below 1% of the file. With longer keys it can be as large as the keys,
 * and memory would grow with the store. The first long key therefore changes the options before it can reach a file,
 * and a marker file keeps that choice across restarts. The marker affects only memory use, so it is not synced.
 */
final class LongKeyMode {
    private static final System.Logger LOG = System.getLogger(LongKeyMode.class.getName());

    private static final int MAX_SHORT_KEY = 512;
    static final String MARKER = "LONG-KEYS";

    /** An index then stores a long shared prefix once for this many keys. */
    private static final int RESTART_INTERVAL = 16;

    private final RocksdbStore store;
    private boolean isOn;

    LongKeyMode(RocksdbStore store) {
        this.store = store;
        this.isOn = isMarked(store.directory());
    }

    /** Sets the index options with which the store in a directory must be opened. */
    static void configure(BlockBasedTableConfig format, Path directory) {
        boolean isOn = isMarked(directory);
        format.setPinTopLevelIndexAndFilter(!isOn)
                .setPinL0FilterAndIndexBlocksInCache(!isOn)
                .setIndexBlockRestartInterval(isOn ? RESTART_INTERVAL : 1);
    }

    private static boolean isMarked(Path directory) {
        return Files.exists(directory.resolve(MARKER));
    }

    /** Must be called before a key is written or deleted. */
    void prepareFor(byte[] key) {
        if (key.length > MAX_SHORT_KEY && !isOn) {
            isOn = true;
            turnOn();
        }
    }

    /** Ignores failures, which a full disk causes: a committed entry must be applied in any case. */
    private void turnOn() {
        MutableColumnFamilyOptions options = indexOptions();
        Exception failure = null;
        for (ColumnFamilyHandle family : store.families().all()) {
            try {
                store.db().setOptions(family, options);
            } catch (RocksDBException e) {
                failure = e;
            }
        }
        try {
            Files.write(store.directory().resolve(MARKER), new byte[0]);
        } catch (IOException e) {
            failure = e;
        }
        if (failure != null) {
            LOG.log(System.Logger.Level.WARNING, "cannot save the index options for long keys: " + failure);
        }
    }

    private static MutableColumnFamilyOptions indexOptions() {
        String value = "{pin_top_level_index_and_filter=false;pin_l0_filter_and_index_blocks_in_cache=false;"
                + "index_block_restart_interval=" + RESTART_INTERVAL + "}";
        return NativeOptions.byName(Map.of("block_based_table_factory", value));
    }
}
