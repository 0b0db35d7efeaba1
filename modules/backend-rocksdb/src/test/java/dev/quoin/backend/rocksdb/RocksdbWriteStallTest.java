package dev.quoin.backend.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** RocksDB logs a write stall under its mutex, so on a hung disk that line would block every reader. */
class RocksdbWriteStallTest {
    private static final Table TABLE = new Table(0, "one");

    @Test
    void stallIsNotLoggedToTheDataDirectory(@TempDir Path directory) {
        RocksdbBackendProvider provider = new RocksdbBackendProvider();
        Map<String, String> config = Map.of("memtable-size", "1MiB", "memtable-total-size", "64MiB");
        byte[] value = new byte[1 << 20];
        new Random(1).nextBytes(value);
        try (StorageBackend backend = provider.open(
                provider.configSpec().read(config), new StorageBackendContext(directory, List.of(TABLE)))) {
            // Each commit fills a memtable, which is faster than flushing one.
            for (int index = 1; index <= 40; index++) {
                try (WriteTxn txn = backend.begin()) {
                    txn.put(TABLE, new byte[] {(byte) index}, value);
                    txn.commit(index);
                }
            }
        }
        assertThat(directory.resolve("LOG")).content().doesNotContain("Stopping writes", "Stalling writes");
    }
}
