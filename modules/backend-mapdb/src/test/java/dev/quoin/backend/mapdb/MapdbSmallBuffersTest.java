package dev.quoin.backend.mapdb;

import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.testkit.storage.CrashTests;
import dev.quoin.testkit.storage.InProcessStorageConformance;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** Uses tiny buffers to trigger engine behavior that normally takes hours. */
@Tag("full")
class MapdbSmallBuffersTest extends InProcessStorageConformance implements CrashTests {
    @Override
    public StorageBackendProvider provider() {
        return new MapdbBackendProvider();
    }

    @Override
    public Map<String, String> config() {
        return Map.of("memtable-size", "64KiB", "write-cache-size", "64KiB");
    }
}
