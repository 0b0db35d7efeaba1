package dev.quoin.backend.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.testkit.storage.StorageFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that indexes are pinned in memory only while all keys are short. */
class RocksdbLongKeysTest implements StorageFixture {
    private static final String PINNED = "pin_top_level_index_and_filter=true";
    private static final String EVICTABLE = "pin_top_level_index_and_filter=false";

    @TempDir
    Path directory;

    @Override
    public StorageBackendProvider provider() {
        return new RocksdbBackendProvider();
    }

    @Override
    public Path folder() {
        return directory;
    }

    @Test
    void firstLongKeyUnpinsIndexesAcrossRestarts() throws IOException {
        try (StorageBackend backend = open()) {
            put(backend, new byte[512], 1);
            assertThat(optionsInForce()).contains(PINNED).doesNotContain(EVICTABLE);

            put(backend, new byte[513], 2);
            assertThat(optionsInForce()).contains(EVICTABLE).doesNotContain(PINNED);
        }
        try (StorageBackend backend = open();
                ReadView view = backend.openView()) {
            assertThat(optionsInForce()).contains(EVICTABLE).doesNotContain(PINNED);
            assertThat(view.getArray(ONE, new byte[512])).containsExactly(1);
            assertThat(view.getArray(ONE, new byte[513])).containsExactly(2);
        }
    }

    private static void put(StorageBackend backend, byte[] key, int index) {
        try (WriteTxn txn = backend.begin()) {
            txn.put(ONE, key, new byte[] {(byte) index});
            txn.commit(index);
        }
        backend.sync();
    }

    /** Returns the newest of the files in which RocksDB records its options. */
    private String optionsInForce() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return Files.readString(
                    files.filter(file -> file.getFileName().toString().startsWith("OPTIONS-"))
                            .max(Comparator.naturalOrder())
                            .orElseThrow());
        }
    }
}
