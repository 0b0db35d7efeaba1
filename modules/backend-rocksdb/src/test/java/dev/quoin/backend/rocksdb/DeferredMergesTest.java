package dev.quoin.backend.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.Table;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.rocksdb.CompressionType;
import org.rocksdb.RocksDBException;

/** Tests when tables enter and leave deferred merges. */
class DeferredMergesTest {
    private static final List<Table> TABLES = List.of(new Table(0, "one"), new Table(1, "two"));
    private static final Table RARELY_READ = new Table(2, "three", true);
    private static final long FILE = 1 << 20;
    private static final long HEAVY = DeferredMerges.HEAVY_BYTES + 1;
    private static final long FREE = 1000 * FILE;

    private final Map<Table, Map<String, String>> installed = new HashMap<>();
    private boolean fails;
    private boolean hasDiscards;
    private long tableBytes = 10 * FILE;
    private final DeferredMerges merges = mergesOf(TABLES, CompressionType.LZ4_COMPRESSION);

    @Test
    void loadNearTheThresholdKeepsTheMode() throws RocksDBException {
        assertMergeTrigger(HEAVY, FREE, "16");
        assertMergeTrigger(HEAVY * 3 / 4, FREE, "16");
        assertMergeTrigger(HEAVY / 4, FREE, "4");
        assertMergeTrigger(HEAVY * 3 / 4, FREE, "4");
    }

    @Test
    void freeSpaceNearTheThresholdKeepsTheMode() throws RocksDBException {
        assertMergeTrigger(HEAVY, 97 * FILE, "16");
        assertMergeTrigger(HEAVY, 65 * FILE, "16");
        assertMergeTrigger(HEAVY, 64 * FILE, "4");
        assertMergeTrigger(HEAVY, 96 * FILE, "4");
    }

    @Test
    void tableThatOutgrowsTheBaseLevelMergesAsUsual() throws RocksDBException {
        assertMergeTrigger(HEAVY, FREE, "16");
        tableBytes = 32 * FILE;
        assertMergeTrigger(HEAVY, FREE, "16");
        tableBytes = 33 * FILE;
        assertMergeTrigger(HEAVY, FREE, "4");
        tableBytes = 17 * FILE;
        assertMergeTrigger(HEAVY, FREE, "4");
        tableBytes = 16 * FILE;
        assertMergeTrigger(HEAVY, FREE, "16");
    }

    @Test
    void optionsFollowTheLoadAfterFailedChanges() throws RocksDBException {
        fails = true;
        assertMergeTrigger(HEAVY, FREE, "16");
        assertMergeTrigger(0, FREE, "4");
        fails = false;
        assertMergeTrigger(HEAVY, FREE, "16");
        fails = true;
        assertMergeTrigger(0, FREE, "4");
        assertMergeTrigger(HEAVY, FREE, "16");
    }

    @Test
    void rarelyReadTableChangesOnlyInABusyStoreWithDiscardedRanges() throws RocksDBException {
        DeferredMerges rarelyRead = mergesOf(List.of(RARELY_READ), CompressionType.LZ4_COMPRESSION);
        rarelyRead.update(HEAVY, FREE);
        hasDiscards = true;
        rarelyRead.update(HEAVY / 4, FREE);
        assertThat(installed).isEmpty();

        rarelyRead.update(HEAVY, FREE);
        assertThat(installed.get(RARELY_READ))
                .containsEntry("target_file_size_base", Long.toString(FILE / 4))
                .containsKey("compression_per_level");
    }

    @Test
    void flushesKeepACompressionOtherThanLz4() throws RocksDBException {
        hasDiscards = true;
        mergesOf(List.of(RARELY_READ), CompressionType.NO_COMPRESSION).update(HEAVY, FREE);
        assertThat(installed.get(RARELY_READ))
                .containsOnlyKeys("target_file_size_base", "bottommost_file_compaction_delay");
    }

    @Test
    void rarelyReadTableGetsNoMoreSmallFilesThanCanBeOpen() throws RocksDBException {
        hasDiscards = true;
        DeferredMerges rarelyRead = mergesOf(List.of(RARELY_READ), CompressionType.LZ4_COMPRESSION);
        rarelyRead.update(HEAVY, FREE);
        tableBytes = 128 * FILE;
        rarelyRead.update(HEAVY, FREE);
        assertThat(installed.get(RARELY_READ)).containsEntry("target_file_size_base", Long.toString(FILE));
    }

    /** This class changes no option of a dense store, so one that the switch does not replace would stay. */
    @Test
    void denseOptionsReplaceAllDeferredOnes() throws RocksDBException {
        hasDiscards = true;
        mergesOf(List.of(TABLES.getFirst(), RARELY_READ), CompressionType.LZ4_COMPRESSION)
                .update(HEAVY, FREE);
        assertThat(installed)
                .hasSize(2)
                .allSatisfy((table, options) -> assertThat(
                                DenseMode.options(config(CompressionType.LZ4_COMPRESSION), table.seldomRead())
                                        .keySet())
                        .containsAll(options.keySet()));
    }

    private DeferredMerges mergesOf(List<Table> tables, CompressionType compression) {
        return new DeferredMerges(tables, config(compression), _ -> tableBytes, () -> hasDiscards, this::install);
    }

    private static RocksdbConfig config(CompressionType compression) {
        return new RocksdbConfig(
                8 * FILE, FILE, FILE, 32 << 10, FILE, 2 << 10, compression, false, 10, 2, 512, Optional.empty());
    }

    /** Like RocksDB, installs the options before it fails to write them to a file. */
    private boolean install(Table table, Map<String, String> options) throws RocksDBException {
        installed.put(table, options);
        if (fails) {
            throw new RocksDBException("cannot write the OPTIONS file");
        }
        return true;
    }

    private void assertMergeTrigger(long committedBytes, long freeBytes, String files) throws RocksDBException {
        merges.update(committedBytes, freeBytes);
        assertThat(installed.values())
                .hasSameSizeAs(TABLES)
                .allSatisfy(options -> assertThat(options)
                        .containsEntry("level0_file_num_compaction_trigger", files)
                        .doesNotContainKeys("level0_slowdown_writes_trigger", "level0_stop_writes_trigger"));
    }
}
