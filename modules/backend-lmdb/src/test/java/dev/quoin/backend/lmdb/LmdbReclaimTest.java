package dev.quoin.backend.lmdb;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the replacement of a store with its copy. */
class LmdbReclaimTest {
    private static final Table FIRST = new Table(0, "first");
    private static final Table SECOND = new Table(1, "second");
    private static final int KEYS = 3000;

    @TempDir
    private Path directory;

    private final Random random = new Random(1);
    /** The hash of each key's value. */
    private final Map<String, Integer> expected = new TreeMap<>();

    @Test
    void keepsWritesThatArriveDuringTheCopy() {
        try (StorageBackend backend = open(FIRST)) {
            write(backend, FIRST, 2 * KEYS);
            for (int round = 0; round < 3; round++) {
                CompletableFuture<Void> reclaim = CompletableFuture.runAsync(backend::reclaim);
                while (!reclaim.isDone()) {
                    write(backend, FIRST, 50);
                }
                reclaim.join();
                assertThat(rows(backend, FIRST)).isEqualTo(expected);
            }
        }
        try (StorageBackend backend = open(FIRST)) {
            assertThat(rows(backend, FIRST)).isEqualTo(expected);
        }
    }

    @Test
    void keepsHardLinkToTheReplacedFileIntact(@TempDir Path saved) throws IOException {
        try (StorageBackend backend = open(FIRST)) {
            write(backend, FIRST, 100);
            Path link = Files.createLink(saved.resolve("data.mdb"), directory.resolve("data.mdb"));
            byte[] before = Files.readAllBytes(link);
            backend.reclaim();
            assertThat(Arrays.mismatch(Files.readAllBytes(link), before)).isEqualTo(-1);
        }
    }

    @Test
    void keepsTablesThatAreNotOpen() {
        try (StorageBackend backend = open(FIRST, SECOND)) {
            write(backend, SECOND, 100);
        }
        try (StorageBackend backend = open(FIRST)) {
            backend.reclaim();
        }
        try (StorageBackend backend = open(FIRST, SECOND)) {
            assertThat(rows(backend, SECOND)).isEqualTo(expected);
        }
    }

    /** Each case names the files after one rename: first those of the old store, and then those of the copy. */
    @ParameterizedTest
    @CsvSource({
        "data.mdb, PAGE-SUMS, copy/data.mdb, copy/PAGE-SUMS",
        "data.mdb, PAGE-SUMS, data.mdb.new, copy/PAGE-SUMS",
        "data.mdb, PAGE-SUMS, data.mdb.new, PAGE-SUMS.new",
        ", PAGE-SUMS, data.mdb, PAGE-SUMS.new",
        ", , data.mdb, PAGE-SUMS"
    })
    void recoversFromInterruptedReplacement(
            String oldData, String oldSums, String newData, String newSums, @TempDir Path saved) throws IOException {
        try (StorageBackend backend = open(FIRST)) {
            write(backend, FIRST, 100);
            write(backend, FIRST, 100);
            backend.checkpoint(saved.resolve("old"));
            backend.reclaim();
        }
        Files.createDirectory(directory.resolve("copy"));
        Files.move(directory.resolve("data.mdb"), directory.resolve(newData));
        Files.move(directory.resolve("PAGE-SUMS"), directory.resolve(newSums));
        for (String name : new String[] {oldData, oldSums}) {
            if (name != null) {
                Files.move(saved.resolve("old").resolve(name), directory.resolve(name));
            }
        }

        try (StorageBackend backend = open(FIRST);
                Stream<Path> files = Files.list(directory)) {
            assertThat(rows(backend, FIRST)).isEqualTo(expected);
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrder("LOCK", "lock.mdb", "data.mdb", "PAGE-SUMS");
        }
    }

    /** Commits and syncs random puts and deletions. Half of the keys are long. */
    private void write(StorageBackend backend, Table table, int count) {
        try (WriteTxn txn = backend.begin()) {
            for (int i = 0; i < count; i++) {
                int number = random.nextInt(KEYS);
                String key =
                        (number % 2 == 0 ? "" : "%04d".formatted(number % 500).repeat(150)) + number;
                if (random.nextInt(4) == 0) {
                    txn.delete(table, key.getBytes(US_ASCII));
                    expected.remove(key);
                } else {
                    byte[] value = new byte[random.nextInt(16_000)];
                    random.nextBytes(value);
                    txn.put(table, key.getBytes(US_ASCII), value);
                    expected.put(key, ByteBuffer.wrap(value).hashCode());
                }
            }
            txn.commit(backend.appliedIndex() + 1);
        }
        backend.sync();
    }

    private static Map<String, Integer> rows(StorageBackend backend, Table table) {
        Map<String, Integer> rows = new TreeMap<>();
        try (ReadView view = backend.openView();
                Cursor cursor = view.cursor(table, null, null)) {
            for (boolean more = cursor.first(); more; more = cursor.next()) {
                rows.put(
                        US_ASCII.decode(cursor.key().duplicate()).toString(),
                        cursor.value().hashCode());
            }
        }
        return rows;
    }

    private StorageBackend open(Table... tables) {
        LmdbBackendProvider provider = new LmdbBackendProvider();
        return provider.open(
                provider.configSpec().read(Map.of()), new StorageBackendContext(directory, List.of(tables)));
    }
}
