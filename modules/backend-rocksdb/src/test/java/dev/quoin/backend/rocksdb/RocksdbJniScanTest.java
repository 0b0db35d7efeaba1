package dev.quoin.backend.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.testkit.storage.BoundsTests;
import dev.quoin.testkit.storage.IterationTests;
import dev.quoin.testkit.storage.ScanTests;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that scans fall back to JNI on an untested RocksDB version, and return the same results. */
class RocksdbJniScanTest implements BoundsTests, IterationTests, ScanTests {
    /** Enough records for a scan to switch to direct calls. */
    private static final byte RECORDS = 40;

    private static final String ANOTHER_VERSION = "10.10.2";

    @TempDir
    Path directory;

    @Override
    public StorageBackendProvider provider() {
        return new RocksdbBackendProvider(ANOTHER_VERSION);
    }

    @Override
    public Path folder() {
        return directory;
    }

    @Test
    void untestedVersionUsesJni() {
        assertThat(scansDirectly(open())).isFalse();
    }

    @Test
    void bundledVersionIsTheTestedVersion() {
        StorageBackendProvider shipped = new RocksdbBackendProvider();
        assertThat(scansDirectly(shipped.open(
                        shipped.configSpec().read(config()), new StorageBackendContext(directory, List.of(ONE, TWO)))))
                .as(
                        "DirectScan was tested with RocksDB %s: run its tests with the new one, then change the constant",
                        DirectScan.TESTED_VERSION)
                .isTrue();
    }

    private static boolean scansDirectly(StorageBackend backend) {
        try (backend) {
            try (WriteTxn txn = backend.begin()) {
                for (byte i = 0; i < RECORDS; i++) {
                    txn.put(ONE, new byte[] {i}, new byte[] {i});
                }
                txn.commit(1);
            }
            try (ReadView view = backend.openView();
                    Cursor cursor = view.cursor(ONE, null, null)) {
                assertThat(cursor.first()).isTrue();
                for (byte i = 1; i < RECORDS; i++) {
                    assertThat(cursor.next()).isTrue();
                    assertThat(cursor.key().get(0)).isEqualTo(i);
                }
                return ((RocksdbCursor) cursor).isDirect();
            }
        }
    }
}
