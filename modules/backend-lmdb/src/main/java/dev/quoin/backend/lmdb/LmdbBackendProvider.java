package dev.quoin.backend.lmdb;

import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.storage.StorageCapability;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.Table;
import dev.quoin.backend.lmdb.lib.Lmdb;
import dev.quoin.backend.lmdb.lib.NativeLibrary;
import dev.quoin.backend.lmdb.page.AddressSpaceException;
import dev.quoin.backend.support.layered.LayeredBackend;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Provides the LMDB backend. */
public final class LmdbBackendProvider implements StorageBackendProvider {
    public LmdbBackendProvider() {}

    @Override
    public String name() {
        return "lmdb";
    }

    @Override
    public String description() {
        return "LMDB: a memory-mapped B+tree, for fast reads of data that fits in memory.";
    }

    @Override
    public ConfigSpec configSpec() {
        return LmdbConfig.SPEC;
    }

    @Override
    public Set<StorageCapability> capabilities() {
        return EnumSet.of(StorageCapability.CHECKPOINT, StorageCapability.RECLAIM);
    }

    @Override
    public StorageBackend open(ConfigValues config, StorageBackendContext context) {
        LmdbConfig read = LmdbConfig.from(config).fitting();
        Lmdb lmdb = NativeLibrary.load(read.nativeLibraryDir());
        Path directory = context.directory().toAbsolutePath().normalize();
        ReplaceableStore store = open(lmdb, read, directory, context.tables());
        return new LayeredBackend(directory.toString(), store, context.tables().size(), read.memtableSize());
    }

    /**
     * Opens the store, halving the map size until the data file can be mapped. It is not enough to test a size with an
     * anonymous mapping first. Some systems allow an anonymous mapping but refuse a file mapping of the same size.
     */
    private static ReplaceableStore open(Lmdb lmdb, LmdbConfig config, Path directory, List<Table> tables) {
        LmdbConfig tried = config;
        while (true) {
            try {
                return new ReplaceableStore(lmdb, tried, directory, tables);
            } catch (AddressSpaceException e) {
                if (!tried.canBeSmaller()) {
                    throw new StorageException(StorageException.Kind.IO, String.valueOf(e.getMessage()), e);
                }
                tried = tried.smaller();
            }
        }
    }
}
