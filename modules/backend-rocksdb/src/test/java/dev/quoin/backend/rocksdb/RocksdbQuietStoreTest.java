package dev.quoin.backend.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.testkit.storage.StorageFixture;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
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
    void firstScanAfterAQuietPeriodSkipsNothing() {
        try (StorageBackend backend = open();
                WriteTxn txn = backend.begin()) {
            for (int i = 0; i < RECORDS; i++) {
                txn.delete(ONE, key(i));
            }
            txn.put(ONE, key(RECORDS), key(RECORDS));
            txn.commit(1);
        }
        try (StorageBackend backend = open()) {
            long before = backend.stats().diskBytes();
            long deadline = System.nanoTime() + Duration.ofMinutes(2).toNanos();
            while (backend.stats().diskBytes() > before / 2 && System.nanoTime() - deadline < 0) {
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            }
            try (ReadView view = backend.openView();
                    Cursor cursor = view.cursor(ONE, null, null)) {
                assertThat(cursor.first()).isTrue();
                assertThat(cursor.next()).isFalse();
            }
            assertThat(backend.skippedRecords()).isZero();
        }
    }

    private static byte[] key(int number) {
        return "k%06d".formatted(number).getBytes(StandardCharsets.US_ASCII);
    }
}
