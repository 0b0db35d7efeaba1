package dev.quoin.backend.rocksdb;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that similar large values share their space, and that other values stay in blob files. */
class RocksdbDenseModeTest {
    private static final Table HISTORY = new Table(0, "history", true);
    private static final int VALUE_BYTES = 10_000;
    private static final int VERSIONS = 1000;
    private static final long WRITTEN_BYTES = (long) VALUE_BYTES * VERSIONS;

    private final SplittableRandom random = new SplittableRandom(1);
    private final byte[] value = new byte[VALUE_BYTES];
    private int rows;

    @TempDir
    private Path directory;

    @Test
    void storesVersionsOfTextTogetherAlsoAfterRestart() {
        try (StorageBackend backend = open("auto")) {
            write(backend, 26, VERSIONS);
            assertThat(backend.stats().diskBytes()).isLessThan(WRITTEN_BYTES / 8);
        }
        try (StorageBackend backend = open("auto")) {
            write(backend, 26, VERSIONS / 2);
            assertThat(backend.stats().diskBytes()).isLessThan(WRITTEN_BYTES / 5);
        }
        try (StorageBackend backend = open("lz4");
                ReadView view = backend.openView()) {
            assertThat(view.get(HISTORY, key(rows - 1))).isEqualTo(ByteBuffer.wrap(value));
        }
    }

    @Test
    void keepsEncryptedValuesInBlobFiles() throws IOException {
        try (StorageBackend backend = open("auto")) {
            write(backend, 256, 2 * VERSIONS);
            assertThat(hasBlobFiles()).isTrue();
        }
    }

    @Test
    void burstOfEncryptedValuesDoesNotExpandTheText() {
        try (StorageBackend backend = open("auto")) {
            write(backend, 26, 2 * VERSIONS);
            write(backend, 256, 2 * VERSIONS);
            backend.reclaim();
            assertThat(backend.stats().diskBytes()).isLessThan(WRITTEN_BYTES);
        }
    }

    @Test
    void fewVeryLargeValuesDoNotDecideTheMode() throws IOException {
        try (StorageBackend backend = open("auto")) {
            try (WriteTxn txn = backend.begin()) {
                for (int i = 0; i < 10; i++) {
                    txn.put(HISTORY, key(i), new byte[1 << 20]);
                }
                txn.commit(1);
            }
            backend.sync();
            assertThat(hasBlobFiles()).isTrue();
        }
    }

    @Test
    void keepsCompressionThatOperatorChose() throws IOException {
        try (StorageBackend backend = open("lz4")) {
            write(backend, 26, VERSIONS);
            assertThat(hasBlobFiles()).isTrue();
        }
    }

    private StorageBackend open(String compression) {
        RocksdbBackendProvider provider = new RocksdbBackendProvider();
        return provider.open(
                provider.configSpec().read(Map.of("compression", compression)),
                new StorageBackendContext(directory, List.of(HISTORY)));
    }

    /** Writes and syncs versions of a random value, whose bytes come from an alphabet of the given size. */
    private void write(StorageBackend backend, int alphabet, int versions) {
        for (int i = 0; i < value.length; i++) {
            value[i] = (byte) ('a' + random.nextInt(alphabet));
        }
        try (WriteTxn txn = backend.begin()) {
            for (int i = 0; i < versions; i++) {
                value[random.nextInt(value.length)] = 'a';
                txn.put(HISTORY, key(rows++), value.clone());
            }
            txn.commit(backend.appliedIndex() + 1);
        }
        backend.sync();
    }

    private static byte[] key(int row) {
        return "k%06d".formatted(row).getBytes(US_ASCII);
    }

    private boolean hasBlobFiles() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.anyMatch(file -> file.toString().endsWith(".blob"));
        }
    }
}
