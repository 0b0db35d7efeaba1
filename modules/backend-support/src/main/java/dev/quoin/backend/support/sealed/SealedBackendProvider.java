package dev.quoin.backend.support.sealed;

import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.storage.StorageCapability;
import dev.quoin.api.storage.Table;
import dev.quoin.api.support.Fsync;
import dev.quoin.api.support.HeapSize;
import dev.quoin.backend.support.StorageErrors;
import dev.quoin.backend.support.layered.LayeredBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Wraps another backend and encrypts all of its data. The provider has the name and configuration of the wrapped
 * backend. The wrapped backend keeps its files in a subdirectory, which is the only entry in the store's directory. The
 * presence of that subdirectory marks the store as encrypted.
 */
public class SealedBackendProvider implements StorageBackendProvider {
    /** Name of the subdirectory that holds the wrapped backend's files. */
    public static final String FOLDER = "sealed";

    private static final long MAX_MEMTABLE_BYTES = 64L << 20;

    private final StorageBackendProvider inner;
    private final Sealing sealing;
    private final String owner;

    /**
     * Creates a provider that encrypts the data of {@code inner}.
     *
     * @param sealing creates and decrypts the data keys; must be enabled to create a new store
     * @param owner identifies the store's owner; opening the store under a different owner fails
     */
    public SealedBackendProvider(StorageBackendProvider inner, Sealing sealing, String owner) {
        this.inner = inner;
        this.sealing = sealing;
        this.owner = owner;
    }

    /** Returns true if the directory contains an encrypted store. */
    public static boolean isSealed(Path directory) {
        return Files.isDirectory(directory.resolve(FOLDER));
    }

    @Override
    public String name() {
        return inner.name();
    }

    @Override
    public String description() {
        return inner.description();
    }

    @Override
    public ConfigSpec configSpec() {
        return inner.configSpec();
    }

    @Override
    public Set<StorageCapability> capabilities() {
        // Each member encrypts with its own data keys, and scratch files would hold plaintext.
        Set<StorageCapability> kept = EnumSet.of(StorageCapability.CHECKPOINT, StorageCapability.RECLAIM);
        kept.retainAll(inner.capabilities());
        return kept;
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
        Path directory = context.directory().toAbsolutePath().normalize();
        StorageBackendContext pages = new StorageBackendContext(folder(directory), Layout.TABLES, context.meters());
        StorageBackend store = onlyReads ? inner.openForReading(config, pages) : inner.open(config, pages);
        try {
            List<String> tables = context.tables().stream().map(Table::name).toList();
            Opened opened = Opened.of(directory, store, tables, sealing, owner, onlyReads);
            SealedStore base = new SealedStore(directory, store, opened, sealing.isOn() && !onlyReads);
            return new LayeredBackend(directory.toString(), base, tables.size(), memtableBytes());
        } catch (RuntimeException | Error e) {
            store.close();
            throw e;
        }
    }

    private static Path folder(Path directory) {
        try {
            Path folder = directory.resolve(FOLDER);
            if (!Files.isDirectory(folder)) {
                Files.createDirectory(folder);
                Fsync.directory(directory);
            }
            return folder;
        } catch (IOException e) {
            throw StorageErrors.of(directory, e);
        }
    }

    private static long memtableBytes() {
        return Math.min(MAX_MEMTABLE_BYTES, HeapSize.usable() / 8);
    }
}
