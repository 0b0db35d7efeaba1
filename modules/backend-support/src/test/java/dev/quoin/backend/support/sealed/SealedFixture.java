package dev.quoin.backend.support.sealed;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.storage.Table;
import dev.quoin.seal.KeySealing;
import dev.quoin.seal.MasterKeys;
import dev.quoin.testkit.storage.StorageFixture;
import dev.quoin.testkit.storage.memory.MemoryBackendProvider;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An encrypted store on the in-memory model backend, which has no checksums of its own. */
final class SealedFixture {
    private final MemoryBackendProvider inner = new MemoryBackendProvider();

    /** Creates master keys with the given IDs. The key bytes are derived from the first letter of each ID. */
    static KeySealing sealing(String... names) {
        return KeySealing.on(MasterKeys.parse(
                "test",
                Stream.of(names)
                        .map(name -> name + " " + name.substring(0, 1).repeat(42) + "A=")
                        .collect(Collectors.joining("\n"))));
    }

    /** Simulates a power loss. */
    void crash() {
        inner.medium().crash();
    }

    StorageBackendProvider provider(String... keys) {
        return new SealedBackendProvider(inner, sealing(keys), "this test");
    }

    StorageBackend open(Path directory, String... keys) {
        return open(provider(keys), directory, List.of(StorageFixture.ONE, StorageFixture.TWO));
    }

    /**
     * Opens the underlying backend directly. The backend shows what an attacker would see who has the disk but not the
     * keys.
     */
    StorageBackend openInner(Path directory) {
        return open(inner, directory.resolve(SealedBackendProvider.FOLDER), Layout.TABLES);
    }

    private static StorageBackend open(StorageBackendProvider provider, Path directory, List<Table> tables) {
        return provider.open(
                provider.configSpec().read(Map.of()),
                new StorageBackendContext(directory.toAbsolutePath().normalize(), tables));
    }
}
