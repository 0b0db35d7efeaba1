package com.example.memory;

import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.testkit.storage.StorageBackendConformance;

/** Runs the conformance kit, which covers the storage contract, crashes, corrupt files and starting a node. */
class MemoryConformanceTest extends StorageBackendConformance {
    @Override
    public StorageBackendProvider provider() {
        return new MemoryProvider();
    }
}
