package dev.quoin.backend.rocksdb;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.testkit.storage.Records;
import dev.quoin.testkit.storage.StorageFixture;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests when the files of a discarded range are freed. */
class DiscardedRangesTest implements StorageFixture {
    private static final int RECORDS = 20_000;

    @TempDir
    Path directory;

    private Map<String, String> config = Map.of();

    @Override
    public StorageBackendProvider provider() {
        return new RocksdbBackendProvider();
    }

    @Override
    public Map<String, String> config() {
        return config;
    }

    @Override
    public Path folder() {
        return directory;
    }

    @Test
    void syncUnlinksTheFilesOnceNoViewNeedsThem() {
        config = Map.of("file-size", "1MiB");
        try (StorageBackend backend = open()) {
            // A merge splits the records into files, but a single file would only be moved.
            fill(backend);
            fill(backend);
            backend.reclaim();
            long full = backend.stats().diskBytes();
            try (ReadView earlier = backend.openView()) {
                discard(backend);
                backend.sync();
                assertThat(Records.all(earlier, TWO)).hasSize(RECORDS);
            }
            Records.commit(backend, 3, ONE, "k", "v");
            backend.sync();
            assertThat(backend.stats().diskBytes()).isLessThan(full / 2);
        }
    }

    @Test
    @Tag("full")
    @Tag("gate")
    void quietStoreCompactsTheRemainderAfterARestart() {
        try (StorageBackend backend = open()) {
            fill(backend);
            discard(backend);
        }
        try (StorageBackend backend = open()) {
            long full = backend.stats().diskBytes();
            assertThat(full).as("level 0 is never unlinked").isGreaterThan(RECORDS * 300L);
            long deadline = System.nanoTime() + Duration.ofMinutes(2).toNanos();
            while (backend.stats().diskBytes() > full / 4 && System.nanoTime() - deadline < 0) {
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            }
            assertThat(Records.all(backend, TWO)).hasSize(100);
        }
    }

    private static void fill(StorageBackend backend) {
        Random random = new Random(1);
        try (WriteTxn txn = backend.begin()) {
            for (int i = 0; i < RECORDS; i++) {
                byte[] value = new byte[400];
                random.nextBytes(value);
                txn.put(TWO, key(i), value);
            }
            txn.commit(1);
        }
        backend.sync();
    }

    private static void discard(StorageBackend backend) {
        try (WriteTxn txn = backend.begin()) {
            assertThat(txn.discard(TWO, key(0), key(RECORDS - 100), 1)).isNull();
            txn.commit(2);
        }
    }

    private static byte[] key(int number) {
        return "k%06d".formatted(number).getBytes(US_ASCII);
    }
}
