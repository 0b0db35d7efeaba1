package dev.quoin.core.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.storage.memory.MemoryBackendProvider;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Tests that the scan checksum depends on the data, and not on the progress of a member. */
class ScanChecksumTest {
    private final MemoryBackendProvider provider = new MemoryBackendProvider();
    private final Store store = Store.open(provider.open(
            provider.configSpec().read(Map.of()), new StorageBackendContext(Path.of("data"), Tables.ALL)));
    private final Compaction compaction =
            new Compaction(store, 3, SimHost.alone(1).clock());
    private final SplittableRandom random = new SplittableRandom(1);

    @Test
    void ignoresLaterWrites() {
        for (int round = 0; round < 50; round++) {
            write(40);
            compact(store.revision() - random.nextInt(20));
            long revision = store.compacted() + random.nextLong(store.revision() - store.compacted() + 1);
            while (!compaction.step()) {
                write(random.nextInt(2));
            }
            int expected = checksum(revision);
            write(10);
            assertThat(checksum(revision)).isEqualTo(expected);
        }
    }

    @Test
    void changesIfAnyRowOfVersionIsLostOrAltered() {
        write(60);
        compact(30);
        while (!compaction.step()) {
            write(1);
        }
        int intact = checksum(store.revision());
        for (Table table : List.of(Tables.HEAD, Tables.HISTORY, Tables.LOG)) {
            assertThat(rows(table)).isNotEmpty();
            for (byte[][] row : rows(table)) {
                boolean isRecord = table != Tables.LOG && row[1].length > 0;
                if (isRecord
                        || table == Tables.LOG
                                && java.nio.ByteBuffer.wrap(row[0]).getLong() != store.compacted()) {
                    set(table, row[0], null);
                    assertThat(checksum(store.revision())).as(table.name()).isNotEqualTo(intact);
                }
                if (isRecord) {
                    byte[] altered = row[1].clone();
                    altered[altered.length - 1]++;
                    set(table, row[0], altered);
                    assertThat(checksum(store.revision())).as(table.name()).isNotEqualTo(intact);
                }
                set(table, row[0], row[1]);
            }
        }
        assertThat(checksum(store.revision())).isEqualTo(intact);
    }

    /** Applies requests of up to 3 changes. Some change a key several times. */
    private void write(int requests) {
        for (int i = 0; i < requests; i++) {
            StoreTxn txn = store.begin();
            int first = random.nextInt(12);
            for (int key = first + random.nextInt(3); key >= first; key--) {
                byte[] name = ("key\0" + key).getBytes(UTF_8);
                byte[] value = ("value" + random.nextInt()).getBytes(UTF_8);
                if (random.nextInt(6) == 0) {
                    txn.delete(name);
                }
                if (key == first || random.nextInt(4) != 0) {
                    txn.put(name, value, 0, value.length, 0);
                }
                if (random.nextInt(4) == 0) {
                    txn.delete(name);
                }
            }
            txn.endRequest();
            store.commit(txn, store.backend().appliedIndex() + 1);
        }
    }

    private void compact(long revision) {
        StoreTxn txn = store.begin();
        txn.compact(revision);
        store.commit(txn, store.backend().appliedIndex() + 1);
    }

    private int checksum(long revision) {
        try (StoreView view = store.openView()) {
            return ScanChecksum.of(view, revision, () -> false);
        }
    }

    private List<byte[][]> rows(Table table) {
        List<byte[][]> rows = new ArrayList<>();
        try (StoreView view = store.openView();
                Cursor cursor = view.backend().cursor(table, null, null)) {
            for (boolean on = cursor.first(); on; on = cursor.next()) {
                rows.add(new byte[][] {Keys.copy(cursor.key()), Keys.copy(cursor.value())});
            }
        }
        return rows;
    }

    private void set(Table table, byte[] key, byte[] value) {
        try (WriteTxn txn = store.backend().begin()) {
            if (value == null) {
                txn.delete(table, key);
            } else {
                txn.put(table, key, value);
            }
            txn.commit(store.backend().appliedIndex());
        }
    }
}
