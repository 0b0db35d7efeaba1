package dev.quoin.testkit.storage.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.WriteTxn;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the syncs of the model backend that take time. */
class TimedSyncTest {
    private static final Path DIRECTORY = Path.of("/store");

    private final MemoryBackendProvider provider = new MemoryBackendProvider();
    private final MemoryMedium medium = provider.medium();
    private final List<Runnable> completions = new ArrayList<>();

    @Test
    void syncCoversOnlyTheCommitsBeforeItsStart() {
        StorageBackend backend = open();
        commit(backend, 1);
        backend.sync();
        commit(backend, 2);
        assertThat(medium.syncedIndex(DIRECTORY)).isZero();

        completions.forEach(Runnable::run);
        medium.crash();
        assertThat(open().appliedIndex()).isEqualTo(1);
    }

    @Test
    void crashDuringASyncLosesItsCommits() {
        StorageBackend backend = open();
        commit(backend, 1);
        backend.sync();

        medium.crash();
        completions.forEach(Runnable::run);
        assertThat(open().appliedIndex()).isZero();
    }

    private StorageBackend open() {
        medium.timeSyncs(completions::add);
        return provider.open(provider.configSpec().read(Map.of()), new StorageBackendContext(DIRECTORY, List.of()));
    }

    private static void commit(StorageBackend backend, long index) {
        try (WriteTxn txn = backend.begin()) {
            txn.commit(index);
        }
    }
}
