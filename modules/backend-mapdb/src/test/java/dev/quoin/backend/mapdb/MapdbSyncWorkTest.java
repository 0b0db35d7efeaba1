package dev.quoin.backend.mapdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the work of one sync does not grow with the size of the store. This matters because commits wait for
 * syncs. The tests measure the work by how much the file grows.
 */
class MapdbSyncWorkTest {

    private static final Table TABLE = new Table(0, "values");
    private static final int MIB = 1 << 20;
    private static final int VALUES = 80;

    @TempDir
    Path directory;

    private long index;

    @Test
    void bulkLoadDoesNotCopyTheTrees() {
        try (StorageBackend backend = open()) {
            for (int key = 0; key < VALUES; key++) {
                write(backend, key, key);
                assertThat(backend.stats().diskBytes()).isLessThan((key + 8L) * MIB * 5 / 4);
            }
        }
    }

    @Test
    @Tag("full")
    void copiesAndPacksInShortStepsWhileWritesGoOn() {
        try (StorageBackend backend = open()) {
            for (int key = 0; key < VALUES; key++) {
                write(backend, key, key);
            }
            long largest = 0;
            for (int round = 0; round < VALUES; round++) {
                long before = backend.stats().diskBytes();
                write(backend, round, round + 1);
                largest = Math.max(largest, backend.stats().diskBytes());
                assertThat(backend.stats().diskBytes() - before).isLessThan(8L * MIB);
            }
            assertThat(largest).as("size during a copy").isGreaterThan(VALUES * 3L / 2 * MIB);

            backend.reclaim();

            assertThat(backend.stats().diskBytes()).isLessThan(VALUES * 5L / 4 * MIB);
        }
        try (StorageBackend backend = open();
                ReadView view = backend.openView()) {
            for (int key = 0; key < VALUES; key++) {
                assertThat(view.get(TABLE, new byte[] {(byte) key})).isEqualTo(ByteBuffer.wrap(value(key + 1)));
            }
        }
    }

    private StorageBackend open() {
        MapdbBackendProvider provider = new MapdbBackendProvider();
        return provider.open(
                provider.configSpec().read(Map.of()), new StorageBackendContext(directory, List.of(TABLE)));
    }

    private void write(StorageBackend backend, int key, int content) {
        try (WriteTxn txn = backend.begin()) {
            txn.put(TABLE, new byte[] {(byte) key}, value(content));
            txn.commit(++index);
        }
        backend.sync();
    }

    private static byte[] value(int content) {
        byte[] value = new byte[MIB];
        Arrays.fill(value, (byte) content);
        return value;
    }
}
