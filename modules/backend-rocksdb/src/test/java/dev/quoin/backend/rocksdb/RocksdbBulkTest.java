package dev.quoin.backend.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.BulkLoad;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.testkit.storage.BulkLoadTests;
import dev.quoin.testkit.storage.FileTransferTests;
import dev.quoin.testkit.storage.Records;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs with the smallest cache, so that a sort needs many runs. */
class RocksdbBulkTest implements BulkLoadTests, FileTransferTests {
    @TempDir
    Path folder;

    @Override
    public StorageBackendProvider provider() {
        return new RocksdbBackendProvider();
    }

    @Override
    public Path folder() {
        return folder;
    }

    @Override
    public Map<String, String> config() {
        return Map.of("block-cache-size", "8MiB", "memtable-total-size", "4MiB", "file-size", "1MiB");
    }

    @Test
    void compressesLargeTextAndMovesOtherLargeValuesToBlobFiles() {
        byte[] noise = new byte[10_000];
        new Random(1).nextBytes(noise);
        assertThat(load("noise", noise)).isDirectoryContaining("glob:**.blob");
        assertThat(load("text", Records.bytes("text ".repeat(2_000))))
                .isDirectoryContaining("glob:**/DENSE")
                .isDirectoryNotContaining("glob:**{.blob,/scratch-*}");
    }

    @Test
    void releasesPinnedFilesAtTheNextStart() {
        try (StorageBackend backend = open()) {
            backend.fileTransfer().orElseThrow().beginExport();
        }
        assertThat(directory()).isDirectoryContaining("glob:**/scratch-*");
        open().close();
        assertThat(directory()).isDirectoryNotContaining("glob:**/scratch-*");
    }

    private Path load(String name, byte[] value) {
        try (StorageBackend backend = open(folder.resolve(name), ONE, TWO);
                BulkLoad load = backend.bulkLoad().orElseThrow()) {
            try (BulkLoad.Sorter sorter = load.newSorter()) {
                for (int i = 0; i < 1_000; i++) {
                    sorter.add(Records.bytes("k" + i), value);
                }
                sorter.drain((key, sorted) -> load.append(TWO, key, sorted));
            }
            load.finish();
        }
        return folder.resolve(name);
    }
}
