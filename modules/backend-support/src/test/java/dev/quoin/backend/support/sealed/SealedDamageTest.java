package dev.quoin.backend.support.sealed;

import static dev.quoin.testkit.storage.StorageFixture.ONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.testkit.storage.Records;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the encryption layer detects corrupt data in the underlying backend, which has no checks of its own. */
class SealedDamageTest {
    private final SealedFixture sealed = new SealedFixture();

    @TempDir
    private Path directory;

    private NavigableMap<String, String> whole;

    @BeforeEach
    void fill() {
        try (StorageBackend backend = sealed.open(directory, "a")) {
            for (int i = 1; i <= 300; i++) {
                Records.commit(backend, i, ONE, "secret-key-" + i, "secret-value-" + "v".repeat(i * 7));
            }
            whole = Records.all(backend, ONE);
        }
    }

    @Test
    void storesNoPlaintext() {
        try (StorageBackend inner = sealed.openInner(directory)) {
            for (Table table : Layout.TABLES) {
                assertThat(Records.all(inner, table))
                        .isNotEmpty()
                        .noneSatisfy((key, value) -> assertThat(key + value).contains("secret"));
            }
        }
    }

    @Test
    void reportsFlippedBitWithPageNumber() {
        Random random = new Random(1);
        for (Table table : Layout.TABLES) {
            for (Map.Entry<String, String> row : rows(table).entrySet()) {
                byte[] damaged = Records.bytes(row.getValue());
                damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(8));
                put(table, row.getKey(), damaged);
                String named = table.equals(Layout.PAGES) ? "encrypted page " + number(row) + " is damaged" : "";
                assertThatThrownBy(this::readAll)
                        .as("%s %s", table.name(), row.getKey())
                        .isInstanceOfSatisfying(
                                StorageException.class,
                                e -> assertThat(e.kind()).isEqualTo(StorageException.Kind.CORRUPT))
                        .hasMessageContaining(directory.toString())
                        .hasMessageContaining(named);
                put(table, row.getKey(), Records.bytes(row.getValue()));
            }
        }
        readAll();
    }

    /** The page is intact, but is stored under the wrong page number. */
    @Test
    void reportsMisplacedPage() {
        NavigableMap<String, String> pages = rows(Layout.PAGES);
        put(Layout.PAGES, pages.firstKey(), Records.bytes(pages.lastEntry().getValue()));
        assertThatThrownBy(this::readAll)
                .hasMessageContaining("encrypted page " + number(pages.firstEntry()) + " is damaged");
    }

    /** Simulates a power failure after the store's first sync has written some pages. */
    @Test
    void removesOrphanPagesAfterInterruptedFirstSync() throws IOException {
        Path fresh = Files.createDirectory(directory.resolve("fresh"));
        Files.createDirectory(fresh.resolve(SealedBackendProvider.FOLDER));
        try (StorageBackend inner = sealed.openInner(fresh)) {
            Records.commit(inner, 0, Layout.PAGES, "\0\0\0\0\0\0\0\1", "half a page", "\0\0\0\0\0\0\0\7", "another");
        }
        try (StorageBackend backend = sealed.open(fresh, "a")) {
            assertThat(Records.all(backend, ONE)).isEmpty();
            Records.commit(backend, 1, ONE, "k", "v");
        }
        try (StorageBackend inner = sealed.openInner(fresh)) {
            assertThat(Records.all(inner, Layout.PAGES)).hasSize(1);
        }
    }

    private static long number(Map.Entry<String, String> row) {
        return ByteBuffer.wrap(Records.bytes(row.getKey())).getLong();
    }

    /** Returns the live rows of a table in the underlying backend. */
    private NavigableMap<String, String> rows(Table table) {
        // One more sync deletes the pages that the last change freed.
        try (StorageBackend backend = sealed.open(directory, "a")) {
            Records.commit(backend, backend.appliedIndex() + 1, ONE);
        }
        try (StorageBackend inner = sealed.openInner(directory)) {
            return Records.all(inner, table);
        }
    }

    private void put(Table table, String key, byte[] value) {
        try (StorageBackend inner = sealed.openInner(directory);
                WriteTxn txn = inner.begin()) {
            txn.put(table, Records.bytes(key), value);
            txn.commit(inner.appliedIndex());
        }
    }

    private void readAll() {
        try (StorageBackend backend = sealed.open(directory, "a")) {
            assertThat(Records.all(backend, ONE)).isEqualTo(whole);
        }
    }
}
