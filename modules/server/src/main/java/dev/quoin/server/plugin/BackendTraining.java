package dev.quoin.server.plugin;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Runs a backend that the recorded member of {@code bin/make-cache} has not selected, so that the AOT cache has its
 * classes too. This must happen in the member's process, because the JVM cannot merge recordings.
 */
public final class BackendTraining {
    /** Names a temporary directory. Only the training driver sets this variable, and it deletes the directory. */
    private static final String STORES = "_QUOIN_TRAINING_STORES";

    private BackendTraining() {}

    /** Creates and reopens a small store if this is the recorded member, and otherwise does nothing. */
    public static void runIfRecording(PluginCatalog plugins, String backend) {
        String stores = System.getenv(STORES);
        if (stores == null) {
            return;
        }
        StorageBackendProvider provider = plugins.choose(Kind.BACKEND, StorageBackendProvider.class, backend);
        try {
            Path directory = Files.createDirectories(Path.of(stores, backend));
            use(provider, directory);
            use(provider, directory);
        } catch (IOException | StorageException | ConfigException | LinkageError e) {
            // A backend that cannot run on this machine must not cost the others their cache.
            PluginWarnings.add("the AOT cache lacks the classes of backend " + backend + ": " + e.getMessage());
        }
    }

    private static void use(StorageBackendProvider provider, Path directory) {
        Table table = new Table(0, "training");
        byte[] key = {1};
        try (StorageBackend store = provider.open(
                provider.configSpec().read(Map.of()), new StorageBackendContext(directory, List.of(table)))) {
            try (WriteTxn txn = store.begin()) {
                txn.put(table, key, key);
                txn.commit(store.appliedIndex() + 1);
            }
            store.sync();
            store.stats();
            try (ReadView view = store.openView();
                    Cursor cursor = view.cursor(table, null, null)) {
                view.getArray(table, key);
                cursor.first();
                cursor.next();
                cursor.last();
            }
        }
    }
}
