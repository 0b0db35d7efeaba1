package dev.quoin.backend.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.testkit.storage.StorageFixture;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a store without reads and writes drops the deletions that it had when it was opened. */
class RocksdbQuietStoreTest implements StorageFixture {
    private static final int RECORDS = 60_000;

    @TempDir
    Path directory;

    @Override
    public StorageBackendProvider provider() {
        return new RocksdbBackendProvider();
    }

    @Override
    public Path folder() {
        return directory;
    }

    @Test
    void compactsOnlyTheTableWhoseBytesAreMostlyDeleted() {
        Random random = new Random(1);
        try (StorageBackend backend = open();
                WriteTxn txn = backend.begin()) {
            for (int i = 0; i < RECORDS; i++) {
                txn.delete(ONE, key(i));
                txn.delete(TWO, key(i));
            }
            for (int i = 0; i < 400; i++) {
                byte[] large = new byte[100_000];
                random.nextBytes(large);
                txn.put(ONE, key(RECORDS + i), large);
            }
            txn.put(TWO, key(RECORDS), key(RECORDS));
            txn.commit(1);
        }
        try (StorageBackend backend = open()) {
            // The tables are examined in order, so the first has been passed over when the second shrinks.
            long shrunk = backend.stats().diskBytes() - RECORDS;
            long deadline = System.nanoTime() + Duration.ofMinutes(2).toNanos();
            while (backend.stats().diskBytes() > shrunk && System.nanoTime() - deadline < 0) {
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            }
            assertThat(skippedBeforeFirst(backend, TWO)).isZero();
            assertThat(skippedBeforeFirst(backend, ONE)).isEqualTo(RECORDS);
        }
    }

    private static long skippedBeforeFirst(StorageBackend backend, Table table) {
        long before = backend.skippedRecords();
        try (ReadView view = backend.openView();
                Cursor cursor = view.cursor(table, null, null)) {
            assertThat(cursor.first()).isTrue();
        }
        return backend.skippedRecords() - before;
    }

    private static byte[] key(int number) {
        return "k%06d".formatted(number).getBytes(StandardCharsets.US_ASCII);
    }
}
