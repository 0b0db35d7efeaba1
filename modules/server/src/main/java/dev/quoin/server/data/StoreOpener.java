package dev.quoin.server.data;

import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.host.Meters;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.backend.support.sealed.SealedBackendProvider;
import dev.quoin.node.Node;
import dev.quoin.server.plugin.PluginCalls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Opens a member's stores. An existing store stays encrypted or unencrypted, as it was written. A new store is
 * encrypted if the configuration enables encryption.
 *
 * @param config the backend's configuration
 * @param owner the member that owns the stores
 */
public record StoreOpener(StorageBackendProvider backend, ConfigValues config, Sealing sealing, MemberIdentity owner) {
    /** Opens the store in a directory for a tool or an import, which fails instead of waiting for free space. */
    public StorageBackend open(Path dir) {
        return failingWhenFull(open(dir, Meters.NONE));
    }

    /** Opens the store in a directory for a running member, and lets it publish metrics. */
    public StorageBackend open(Path dir, Meters meters) {
        StorageBackendProvider provider = provider(dir);
        return PluginCalls.in(
                backend, () -> provider.open(config, new StorageBackendContext(dir, Node.tables(), meters)));
    }

    /** Opens the store in a directory for a tool that only reads it. */
    public StorageBackend openForReading(Path dir) {
        StorageBackendProvider provider = provider(dir);
        return failingWhenFull(PluginCalls.in(
                backend, () -> provider.openForReading(config, new StorageBackendContext(dir, Node.tables()))));
    }

    private StorageBackend failingWhenFull(StorageBackend store) {
        var _ = PluginCalls.in(backend, store::failWhenFull);
        return store;
    }

    private StorageBackendProvider provider(Path dir) {
        boolean sealed = isNew(dir) ? sealing.isOn() : SealedBackendProvider.isSealed(dir);
        String name = "cluster %x member %x".formatted(owner.clusterId(), owner.memberId());
        return sealed ? new SealedBackendProvider(backend, sealing, name) : backend;
    }

    /** Returns true if the store is new or its encryption matches the configuration. */
    public boolean fits(Path dir) {
        return SealedBackendProvider.isSealed(dir) == sealing.isOn() || isNew(dir);
    }

    private static boolean isNew(Path dir) {
        try (Stream<Path> files = Files.list(dir)) {
            return files.findAny().isEmpty();
        } catch (IOException e) {
            throw DurableDirectories.cannotAccess(dir, e);
        }
    }
}
