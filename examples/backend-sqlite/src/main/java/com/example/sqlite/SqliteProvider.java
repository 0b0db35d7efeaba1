package com.example.sqlite;

import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.config.MemoryPart;
import dev.quoin.api.config.MemoryShare;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.storage.StorageCapability;
import dev.quoin.backend.support.layered.LayeredBackend;
import java.util.Set;

/** Keeps a member's state in one SQLite file. */
public final class SqliteProvider implements StorageBackendProvider {
    @Override
    public String name() {
        return "sqlite";
    }

    @Override
    public String description() {
        return "SQLite: one file, which sqlite3 can read";
    }

    @Override
    public ConfigSpec configSpec() {
        return ConfigSpec.builder()
                .size(
                        "memtable-size",
                        MemoryShare.atMostDefault(MemoryPart.HEAP, 8),
                        "32MiB",
                        "Heap for commits that are not in the file yet",
                        "64KiB",
                        "1GiB")
                .key("readers", ConfigType.INTEGER, "2", "Number of read connections per snapshot", "1", "64")
                .build();
    }

    @Override
    public Set<StorageCapability> capabilities() {
        return Set.of(StorageCapability.CHECKPOINT, StorageCapability.RECLAIM);
    }

    @Override
    public StorageBackend open(ConfigValues config, StorageBackendContext context) {
        SqliteStore store = SqliteStore.open(context, (int) config.number("readers"));
        return new LayeredBackend(
                "sqlite store " + context.directory(), store, context.tables().size(), config.number("memtable-size"));
    }
}
