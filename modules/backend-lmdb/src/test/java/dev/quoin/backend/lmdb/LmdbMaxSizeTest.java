package dev.quoin.backend.lmdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the size limit of the data file, including a limit that was lowered after the file grew. */
class LmdbMaxSizeTest {
    private static final Table TABLE = new Table(0, "records");
    private static final int RECORDS = 4000;
    private static final int VALUE = 1000;

    @TempDir
    Path directory;

    @Test
    void fileAboveLoweredLimitIsReadableButCannotGrow() {
        try (StorageBackend backend = open("64MiB")) {
            write(backend, 1);
            backend.sync();
        }
        try (StorageBackend backend = open("1MiB")) {
            assertThat(count(backend)).isEqualTo(RECORDS);
            write(backend, 2);
            assertThatThrownBy(backend::sync)
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("raise --lmdb-max-size");
        }
    }

    /**
     * In practice, a record can be put and deleted between two syncs. Deleting a key puts its value into the history
     * table, and a compaction may delete that history record before the next sync.
     */
    @Test
    void recordsPutAndDeletedBetweenSyncsTakeNoSpace() {
        try (StorageBackend backend = open("8MiB")) {
            write(backend, 1);
            backend.sync();
            write(backend, 2);
            try (WriteTxn txn = backend.begin()) {
                for (int i = 0; i < RECORDS; i++) {
                    txn.delete(TABLE, key(2, i));
                }
                txn.commit(3);
            }
            assertThat(backend.sync()).isEqualTo(3);
            assertThat(count(backend)).isEqualTo(RECORDS);
        }
    }

    private StorageBackend open(String maxSize) {
        LmdbBackendProvider provider = new LmdbBackendProvider();
        return provider.open(
                provider.configSpec().read(Map.of("max-size", maxSize)),
                new StorageBackendContext(directory, List.of(TABLE)));
    }

    private static void write(StorageBackend backend, long index) {
        try (WriteTxn txn = backend.begin()) {
            for (int i = 0; i < RECORDS; i++) {
                txn.put(TABLE, key(index, i), new byte[VALUE]);
            }
            txn.commit(index);
        }
    }

    private static byte[] key(long index, int number) {
        return ("record-" + index + "-" + number).getBytes(StandardCharsets.UTF_8);
    }

    private static int count(StorageBackend backend) {
        int count = 0;
        try (ReadView view = backend.openView();
                Cursor cursor = view.cursor(TABLE, null, null)) {
            for (boolean more = cursor.first(); more; more = cursor.next()) {
                count++;
            }
        }
        return count;
    }
}
