package dev.quoin.backend.rocksdb;

import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.storage.StorageCapability;
import java.util.EnumSet;
import java.util.Set;

/** Provides the RocksDB backend. */
public final class RocksdbBackendProvider implements StorageBackendProvider {
    @Override
    public String name() {
        return "rocksdb";
    }

    @Override
    public String description() {
        return "RocksDB: a log-structured store for data larger than memory, with bounded memory and online compaction.";
    }

    @Override
    public ConfigSpec configSpec() {
        return RocksdbConfig.SPEC;
    }

    @Override
    public Set<StorageCapability> capabilities() {
        return EnumSet.of(
                StorageCapability.CHECKPOINT,
                StorageCapability.RECLAIM,
                StorageCapability.FILE_TRANSFER,
                StorageCapability.BULK_LOAD);
    }

    @Override
    public long testedBytes() {
        return 30_000_000_000L;
    }

    @Override
    public StorageBackend open(ConfigValues config, StorageBackendContext context) {
        return open(config, context, false);
    }

    @Override
    public StorageBackend openForReading(ConfigValues config, StorageBackendContext context) {
        return open(config, context, true);
    }

    private StorageBackend open(ConfigValues config, StorageBackendContext context, boolean onlyReads) {
        RocksdbConfig read = RocksdbConfig.from(config);
        NativeLibrary.load(read.nativeLibraryDir());
        return StoreOpening.open(read, context, onlyReads);
    }
}
