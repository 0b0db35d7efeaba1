package dev.quoin.backend.lmdb;

import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.testkit.storage.CrashTests;
import dev.quoin.testkit.storage.InProcessStorageConformance;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** Runs the conformance tests with buffers small enough to trigger behavior that normally takes hours. */
@Tag("full")
class LmdbSmallBuffersTest extends InProcessStorageConformance implements CrashTests {
    @Override
    public StorageBackendProvider provider() {
        return new LmdbBackendProvider();
    }

    @Override
    public Map<String, String> config() {
        return Map.of("memtable-size", "64KiB");
    }
}
