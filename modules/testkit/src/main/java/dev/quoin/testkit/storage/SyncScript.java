package dev.quoin.testkit.storage;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Commits whose result can be computed from the index. Each one adds, overwrites and deletes rows in both tables. */
final class SyncScript {
    /** The rows that a large commit writes to each table. */
    private static final int LARGE_ROWS = 12_000;

    private static final int SMALL_ROWS = 40;
    private static final int VALUE_BYTES = 256;
    private static final List<Table> TABLES = List.of(StorageFixture.ONE, StorageFixture.TWO);

    private final int rows;

    SyncScript(boolean large) {
        rows = large ? LARGE_ROWS : SMALL_ROWS;
    }

    /** Returns the commit whose rows are visible at an index. Every fifth commit only advances the index. */
    private static long writer(long index) {
        return index > 0 && index % 5 == 0 ? index - 1 : index;
    }

    private static byte[] key(int row) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(row).array();
    }

    private static byte @Nullable [] value(long index, int row) {
        return index == 0 || (row + index) % 8 == 0
                ? null
                : ByteBuffer.allocate(VALUE_BYTES).putLong(index).putInt(row).array();
    }

    long commitNext(StorageBackend backend) {
        long index = backend.appliedIndex() + 1;
        try (WriteTxn txn = backend.begin()) {
            for (int row = 0; row < rows && writer(index) == index; row++) {
                byte[] value = value(index, row);
                for (Table table : TABLES) {
                    if (value == null) {
                        txn.delete(table, key(row));
                    } else {
                        txn.put(table, key(row), value);
                    }
                }
            }
            txn.commit(index);
        }
        return index;
    }

    /** Fails unless the store holds exactly the state of its applied index, which is at least the synced one. */
    void verify(StorageBackend backend, long synced) {
        long index = backend.appliedIndex();
        if (index < synced) {
            throw new AssertionError("commit " + synced + " was reported as durable, but the store is at " + index);
        }
        try (ReadView view = backend.openView()) {
            for (Table table : TABLES) {
                if (!matches(view, table, writer(index))) {
                    throw new AssertionError("a commit is incomplete: table " + table.name()
                            + " does not hold the rows of the recovered index " + index);
                }
            }
        }
    }

    private boolean matches(ReadView view, Table table, long index) {
        try (Cursor cursor = view.cursor(table, null, null)) {
            boolean on = cursor.first();
            for (int row = 0; row < rows; row++) {
                byte[] value = value(index, row);
                if (value != null) {
                    if (!on
                            || !cursor.key().equals(ByteBuffer.wrap(key(row)))
                            || !cursor.value().equals(ByteBuffer.wrap(value))) {
                        return false;
                    }
                    on = cursor.next();
                }
            }
            return !on;
        }
    }
}
