package dev.quoin.backend.support.sealed;

import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.testkit.storage.InProcessStorageConformance;
import org.junit.jupiter.api.Tag;

@Tag("full")
class SealedMemoryConformanceTest extends InProcessStorageConformance {
    private final SealedFixture sealed = new SealedFixture();

    @Override
    public StorageBackendProvider provider() {
        return sealed.provider("a");
    }
}
