package dev.quoin.backend.rocksdb;

import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.testkit.storage.FullVolumeTests;
import dev.quoin.testkit.storage.HeapTests;
import dev.quoin.testkit.storage.StorageBackendConformance;
import org.junit.jupiter.api.Tag;

@Tag("gate")
class RocksdbBackendConformanceTest extends StorageBackendConformance implements FullVolumeTests, HeapTests {
    @Override
    public StorageBackendProvider provider() {
        return new RocksdbBackendProvider();
    }
}
