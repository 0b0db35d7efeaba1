package dev.quoin.testkit.storage.memory;

import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.storage.StorageCapability;
import java.util.EnumSet;
import java.util.Set;

/**
 * Provides the model backend. Each provider has a {@link MemoryMedium}, which acts as its disk. All stores that are
 * opened through one provider share that medium.
 */
public final class MemoryBackendProvider implements StorageBackendProvider {
    private final MemoryMedium medium;

    /** Creates a provider with an empty disk of its own. */
    public MemoryBackendProvider() {
        this(new MemoryMedium());
    }

    /** Creates a provider on a disk that the caller can crash. */
    public MemoryBackendProvider(MemoryMedium medium) {
        this.medium = medium;
    }

    /** Returns the simulated disk. */
    public MemoryMedium medium() {
        return medium;
    }

    @Override
    public String name() {
        return "memory";
    }

    @Override
    public String description() {
        return "The model: an ordered map in memory, for tests.";
    }

    @Override
    public ConfigSpec configSpec() {
        return ConfigSpec.none();
    }

    @Override
    public Set<StorageCapability> capabilities() {
        return EnumSet.of(StorageCapability.CHECKPOINT, StorageCapability.FILE_TRANSFER, StorageCapability.BULK_LOAD);
    }

    @Override
    public StorageBackend open(ConfigValues config, StorageBackendContext context) {
        return new MemoryBackend(medium, medium.store(context.directory()), context);
    }
}
