package dev.quoin.backend.lmdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests that views keep their pages, and that a hung disk would not block them. */
class LmdbReadersTest {
    private static final Table TABLE = new Table(0, "records");
    private static final byte[] KEY = {1};
    private static final int MAX_VIEWS = 16;
    private static final int VALUE_BYTES = 256 << 10;

    @TempDir
    Path directory;

    private StorageBackend backend;
    private int index;

    @BeforeEach
    void open() {
        LmdbBackendProvider provider = new LmdbBackendProvider();
        backend = provider.open(
                provider.configSpec().read(Map.of("max-views", Integer.toString(MAX_VIEWS))),
                new StorageBackendContext(directory, List.of(TABLE)));
    }

    @AfterEach
    void close() {
        backend.close();
    }

    /** A write to the mapped lock file would block while the disk hangs. */
    @Test
    void viewsAndTransactionsDoNotWriteToLockFile() throws IOException {
        overwrite();
        byte[] before = Files.readAllBytes(directory.resolve("lock.mdb"));

        try (ReadView view = backend.openView();
                WriteTxn txn = backend.begin()) {
            assertThat(view.getArray(TABLE, KEY)).isEqualTo(txn.getArray(TABLE, KEY));
            assertThat(directory.resolve("lock.mdb")).hasBinaryContent(before);
        }
    }

    /** Java code that blocks in a write to a mapping keeps the next garbage collection, and so all threads, waiting. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void onlyLibraryMapsFileForWriting() throws IOException {
        overwrite();

        String prefix = directory.toRealPath() + "/";
        assertThat(Files.readAllLines(Path.of("/proc/self/maps")))
                .filteredOn(mapping -> mapping.contains(prefix) && mapping.contains(" rw"))
                .singleElement()
                .asString()
                .endsWith("lock.mdb");
    }

    @Test
    void eachOfTheMostViewsKeepsItsOwnState() {
        int most = MAX_VIEWS + StorageBackend.RESERVED_VIEWS;
        Deque<ReadView> views = new ArrayDeque<>();
        while (index < 3 * most) {
            overwrite();
            if (views.size() == most) {
                try (ReadView oldest = views.remove()) {
                    assertThat(oldest.getArray(TABLE, KEY)).isEqualTo(value(index - most));
                }
            }
            views.add(backend.openView());
        }
        views.forEach(ReadView::close);
    }

    @Test
    void pagesAreReusedOnceTheirViewIsClosed() {
        while (index < 40) {
            try (ReadView view = backend.openView()) {
                overwrite();
            }
        }

        assertThat(backend.stats().diskBytes()).isLessThan(10L * VALUE_BYTES);
    }

    private void overwrite() {
        index++;
        try (WriteTxn txn = backend.begin()) {
            txn.put(TABLE, KEY, value(index));
            txn.commit(index);
        }
        backend.sync();
    }

    private static byte[] value(int index) {
        byte[] value = new byte[VALUE_BYTES];
        Arrays.fill(value, (byte) index);
        return value;
    }
}
