package dev.quoin.api.storage;

import dev.quoin.api.Provider;
import dev.quoin.api.config.ConfigValues;
import java.util.Set;

/**
 * The extension point for storage engines. The data directory records the name of the engine, and only a provider of
 * that name opens the directory again.
 */
public interface StorageBackendProvider extends Provider {
    /**
     * Returns the optional features that this engine supports. The conformance kit tests each supported feature. The
     * kit also checks that the engine rejects calls that need an unsupported feature.
     */
    Set<StorageCapability> capabilities();

    /**
     * Returns the size of keys and history up to which this engine has been tested, in bytes. If the operator sets no
     * quota, the node derives one from the size of the volume, up to this size. It is never below 2 GiB.
     */
    default long testedBytes() {
        return 2L << 30;
    }

    /**
     * Opens a store. The directory is either empty or holds the state that an earlier process left behind, possibly
     * after a crash of that process or of the machine.
     *
     * <p>Thread: the thread that starts the node, before it serves any request.
     *
     * <p>Blocks: while the engine opens its files. The time SHOULD NOT grow with the amount of data.
     *
     * <p>Durability: the recovered state is the state after some complete commit, and is at least as recent as the last
     * sync. The names of new files are durable on return.
     *
     * @throws StorageException of kind {@code CORRUPT} or {@code IO}, naming the file, when something is damaged or
     *     cannot be read; of kind {@code LOCKED} when the store is already open, in this process or another
     * @throws dev.quoin.api.config.ConfigException naming the key and the value, when a value cannot be used
     */
    StorageBackend open(ConfigValues config, StorageBackendContext context);

    /**
     * Opens the store of a stopped member for a tool that only reads it, and that may run as another user. The caller
     * only opens views, reads the indexes and statistics, and closes the store. It also keeps other processes out.
     *
     * <p>The views MUST show the same state as after {@link #open}. The engine SHOULD NOT create, change or delete a
     * file, unless the store must be recovered or converted first. Threads, blocking and exceptions are as for
     * {@link #open}, except that the engine need not lock the store.
     */
    default StorageBackend openForReading(ConfigValues config, StorageBackendContext context) {
        return open(config, context);
    }
}
