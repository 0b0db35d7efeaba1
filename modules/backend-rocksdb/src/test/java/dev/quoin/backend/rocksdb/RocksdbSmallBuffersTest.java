package dev.quoin.backend.rocksdb;

import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.testkit.storage.CrashTests;
import dev.quoin.testkit.storage.DamageTests;
import dev.quoin.testkit.storage.InProcessStorageConformance;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/**
 * Runs the conformance tests with small buffers and small files, which force frequent flushes and compactions. Most
 * values are stored in blob files.
 */
@Tag("full")
class RocksdbSmallBuffersTest extends InProcessStorageConformance implements CrashTests, DamageTests {
    @Override
    public StorageBackendProvider provider() {
        return new RocksdbBackendProvider();
    }

    @Override
    public Map<String, String> config() {
        return Map.of(
                "memtable-size",
                "1MiB",
                "memtable-total-size",
                "4MiB",
                "block-cache-size",
                "8MiB",
                "file-size",
                "1MiB",
                "blob-size",
                "16B");
    }
}
