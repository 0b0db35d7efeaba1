package dev.quoin.backend.mapdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that space usage stays flat while records are added and removed, as key versions are. */
class MapdbSpaceTest {
    private static final Table TABLE = new Table(0, "versions");
    private static final int LIVE = 1000;
    private static final int A_COMMIT = 1000;
    private static final int COMMITS = 400;
    private static final long MOST = 20L << 20;

    @TempDir
    Path directory;

    @Test
    @Tag("full")
    void spaceUsageStaysFlatUnderChurn() {
        try (StorageBackend backend = open()) {
            for (int commit = 0; commit < COMMITS; commit++) {
                replace(backend, commit);
                backend.sync();
                assertThat(backend.stats().inUseBytes())
                        .as("in use after commit " + commit)
                        .isLessThan(MOST);
            }
            assertThat(backend.stats().diskBytes()).isLessThan(2 * MOST);
            assertLast(backend);
        }
        try (StorageBackend backend = open()) {
            assertLast(backend);
        }
    }

    private StorageBackend open() {
        MapdbBackendProvider provider = new MapdbBackendProvider();
        return provider.open(
                provider.configSpec().read(Map.of()), new StorageBackendContext(directory, List.of(TABLE)));
    }

    /** Appends new keys and deletes the oldest ones. */
    private static void replace(StorageBackend backend, int commit) {
        try (WriteTxn txn = backend.begin()) {
            for (int i = commit * A_COMMIT; i < (commit + 1) * A_COMMIT; i++) {
                txn.put(TABLE, key(i), new byte[100]);
                txn.delete(TABLE, key(i - LIVE));
            }
            txn.commit(commit + 1);
        }
    }

    private static void assertLast(StorageBackend backend) {
        try (ReadView view = backend.openView();
                Cursor cursor = view.cursor(TABLE, null, null)) {
            int next = COMMITS * A_COMMIT - LIVE;
            for (boolean on = cursor.first(); on; on = cursor.next()) {
                byte[] key = new byte[cursor.key().remaining()];
                cursor.key().get(key);
                assertThat(key).isEqualTo(key(next++));
            }
            assertThat(next).isEqualTo(COMMITS * A_COMMIT);
        }
    }

    private static byte[] key(int number) {
        return "%010d".formatted(number).getBytes(StandardCharsets.UTF_8);
    }
}
