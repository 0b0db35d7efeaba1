package com.example.memory;

import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.storage.StorageCapability;
import dev.quoin.backend.support.layered.LayeredBackend;
import java.util.Set;

/** Declares the backend's name and flags to a node, and opens the backend. */
public final class MemoryProvider implements StorageBackendProvider {
    @Override
    public String name() {
        return "memory";
    }

    @Override
    public String description() {
        return "Keeps all data in memory and rewrites one file at each sync.";
    }

    /** Declares the flag {@code --memory-unsaved}. */
    @Override
    public ConfigSpec configSpec() {
        return ConfigSpec.builder()
                .key("unsaved", ConfigType.BYTES, "16MiB", "Maximum size of unsaved commits.", "64KiB", "1GiB")
                .build();
    }

    @Override
    public Set<StorageCapability> capabilities() {
        return Set.of();
    }

    @Override
    public StorageBackend open(ConfigValues config, StorageBackendContext context) {
        return new LayeredBackend(
                "memory store " + context.directory(),
                MemoryStore.open(context),
                context.tables().size(),
                config.number("unsaved"));
    }
}
