/** A storage backend that keeps all data in memory and persists it to one file. */
module com.example.memory {
    requires dev.quoin.api;
    requires dev.quoin.backend.support;

    provides dev.quoin.api.storage.StorageBackendProvider with
            com.example.memory.MemoryProvider;
}
