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
import dev.quoin.backend.support.Bytes;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    /**
     * The file can hold two generations of the records, but not three. With the small memtable, the commit itself must
     * write them.
     */
    @ParameterizedTest
    @CsvSource({"2100, false, 64MiB", "2100, true, 64MiB", "2100, false, 64KiB", "40000, true, 64KiB"})
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void reusesPagesThatTheLastSyncFreed(int valueBytes, boolean reopens, String memtableSize) {
        int records = 950 / Math.ceilDiv(valueBytes, 4096);
        StorageBackend backend = open("8MiB", memtableSize);
        try {
            for (int index = 1; index <= 6; index++) {
                replace(backend, index, records, valueBytes);
                if (reopens) {
                    backend.close();
                    backend = open("8MiB", memtableSize);
                }
            }
            assertThat(count(backend)).isEqualTo(records);
        } finally {
            backend.close();
        }
    }

    @Test
    void fullStoreAcceptsManyDeletionsInOneSync() {
        try (StorageBackend backend = open("2MiB")) {
            long index = 0;
            while (backend.room() > 0) {
                try (WriteTxn txn = backend.begin()) {
                    index++;
                    for (int i = 0; i < 1000; i++) {
                        txn.put(TABLE, key(index, i), new byte[30]);
                    }
                    txn.commit(index);
                }
                backend.sync();
            }

            replace(backend, index + 1, 1, VALUE);

            assertThat(count(backend)).isOne();
            assertThat(backend.room()).isGreaterThan(1 << 20);
        }
    }

    /** Replaces all records with new ones, and syncs. */
    private static void replace(StorageBackend backend, long index, int records, int valueBytes) {
        try (WriteTxn txn = backend.begin()) {
            try (Cursor cursor = txn.cursor(TABLE, null, null)) {
                for (boolean more = cursor.first(); more; more = cursor.next()) {
                    txn.delete(TABLE, Bytes.copy(cursor.key()));
                }
            }
            for (int i = 0; i < records; i++) {
                txn.put(TABLE, key(index, i), new byte[valueBytes]);
            }
            txn.commit(index);
        }
        assertThat(backend.sync()).isEqualTo(index);
    }

    private StorageBackend open(String maxSize) {
        return open(maxSize, "64MiB");
    }

    private StorageBackend open(String maxSize, String memtableSize) {
        LmdbBackendProvider provider = new LmdbBackendProvider();
        return provider.open(
                provider.configSpec().read(Map.of("max-size", maxSize, "memtable-size", memtableSize)),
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
