package dev.quoin.testkit.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.testkit.rule.Rule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests scans after many deletions, as in a queue. Every backend must return the right records. If a backend reports
 * {@link StorageBackend#skippedRecords}, repeated scans must also stop paying for the deletions, without a write and
 * without a call of {@code reclaim}.
 */
@Rule("Repeated scans must stop skipping deleted records.")
public interface AgingTests extends StorageFixture {
    /** A range that has lost nearly all its records becomes cheap in both directions. */
    @Test
    default void scansStopSkippingDeletedRecords() {
        try (StorageBackend backend = open()) {
            List<String> left = age(backend, ONE);
            awaitCheapScans(backend, ONE, left, false);
            age(backend, TWO);
            awaitCheapScans(backend, TWO, left, true);
        }
    }

    /** The removal of deleted records does not affect a view that still sees them. */
    @Test
    default void openViewKeepsDeletedRecords() {
        try (StorageBackend backend = open()) {
            List<String> left = age(backend, ONE);
            try (ReadView before = backend.openView()) {
                try (WriteTxn txn = backend.begin()) {
                    left.forEach(key -> txn.delete(ONE, Records.bytes(key)));
                    txn.commit(backend.appliedIndex());
                }
                awaitCheapScans(backend, ONE, List.of(), false);
                assertThat(scan(before, ONE, false)).isEqualTo(left);
            }
        }
    }

    /** Writes 20,000 records, and then deletes all but 20 of them. The second half of the deletions is not synced. */
    private static List<String> age(StorageBackend backend, Table table) {
        List<String> keys =
                IntStream.range(100_000, 120_000).mapToObj(i -> "queue/" + i).toList();
        Records.commit(backend, backend.appliedIndex() + 1, table, "other", "value", "rest", "value");
        for (int from = 0; from < keys.size(); from += 1000) {
            try (WriteTxn txn = backend.begin()) {
                keys.subList(from, from + 1000).forEach(key -> Records.put(txn, table, key, "value"));
                txn.commit(backend.appliedIndex() + 1);
            }
        }
        List<String> left = new ArrayList<>();
        for (int from = 0; from < keys.size(); from += 1000) {
            if (from % 10_000 == 0) {
                backend.sync();
            }
            left.add(keys.get(from));
            // As in the member's compactions, the index does not advance.
            try (WriteTxn txn = backend.begin()) {
                keys.subList(from + 1, from + 1000).forEach(key -> txn.delete(table, Records.bytes(key)));
                txn.commit(backend.appliedIndex());
            }
        }
        return left;
    }

    private static void awaitCheapScans(StorageBackend backend, Table table, List<String> keys, boolean descending) {
        long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        long skipped;
        do {
            if (backend.wantsSync()) {
                backend.sync();
            }
            long before = backend.skippedRecords();
            try (ReadView view = backend.openView()) {
                assertThat(scan(view, table, descending)).isEqualTo(keys);
            }
            skipped = backend.skippedRecords() - before;
        } while (skipped > 1000 && System.nanoTime() - deadline < 0);
        assertThat(skipped).as("the deleted records that one scan skips").isBetween(0L, 1000L);
    }

    private static List<String> scan(ReadView view, Table table, boolean descending) {
        List<String> keys = new ArrayList<>();
        try (Cursor cursor = view.cursor(table, Records.bytes("queue/"), Records.bytes("queue0"))) {
            for (boolean on = descending ? cursor.last() : cursor.first();
                    on && keys.size() < 100;
                    on = descending ? cursor.previous() : cursor.next()) {
                keys.add(String.valueOf(Records.text(cursor.key())));
            }
        }
        if (descending) {
            Collections.reverse(keys);
        }
        return keys;
    }
}
