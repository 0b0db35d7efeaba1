package dev.quoin.backend.lmdb;

import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.testkit.storage.FullVolumeTests;
import dev.quoin.testkit.storage.HeapTests;
import dev.quoin.testkit.storage.StorageBackendConformance;
import org.junit.jupiter.api.Tag;

@Tag("gate")
class LmdbBackendConformanceTest extends StorageBackendConformance implements FullVolumeTests, HeapTests {
    @Override
    public StorageBackendProvider provider() {
        return new LmdbBackendProvider();
    }
}
