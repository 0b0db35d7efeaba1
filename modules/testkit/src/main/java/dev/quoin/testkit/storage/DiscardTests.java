package dev.quoin.testkit.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageCapability;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.testkit.rule.Rule;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** Tests {@link WriteTxn#discard}, whether the backend overrides it or not. */
@Rule("discard() must affect only its range, and only after the commit. Earlier views must keep all records.")
public interface DiscardTests extends StorageFixture {
    /** The records outside the range remain, also after a restart. So does the whole range of another table. */
    @Test
    default void discardKeepsOtherRecords() {
        NavigableMap<String, String> records;
        try (StorageBackend backend = open()) {
            records = fill(backend, 300);
            Records.commit(backend, 20, ONE, "k12000", "other");
            discard(backend, "k11000", "k18000");
            backend.sync();
            requireOutside(backend, records);
        }
        try (StorageBackend backend = open()) {
            requireOutside(backend, records);
            assertThat(Records.all(backend, ONE)).containsEntry("k12000", "other");
        }
    }

    /** An engine that deletes files must wait for the views that still read them. */
    @Test
    default void earlierViewKeepsDiscardedRecords() {
        try (StorageBackend backend = open()) {
            NavigableMap<String, String> records = fill(backend, 300);
            try (ReadView earlier = backend.openView()) {
                discard(backend, "k", "l");
                backend.sync();
                assertThat(Records.all(earlier, TWO).equals(records)).isTrue();
            }
        }
    }

    /** A transaction that is closed without a commit discards nothing. */
    @Test
    default void uncommittedDiscardHasNoEffect() {
        try (StorageBackend backend = open()) {
            NavigableMap<String, String> records = fill(backend, 30);
            try (WriteTxn txn = backend.begin()) {
                txn.discard(TWO, Records.bytes("k"), Records.bytes("l"), 100);
            }
            Records.commit(backend, 20, ONE, "k", "v");
            backend.sync();
            assertThat(Records.all(backend, TWO).equals(records)).isTrue();
        }
    }

    /** Operators compact and defragment to erase data, so nothing may remain of the range, also after a restart. */
    @Test
    @Rule("reclaim() must remove the records of a discarded range.")
    default void reclaimRemovesDiscardedRecords() {
        Assumptions.assumeTrue(
                provider().capabilities().contains(StorageCapability.RECLAIM), "the backend does not declare RECLAIM");
        NavigableMap<String, String> records;
        try (StorageBackend backend = open()) {
            records = fill(backend, 300);
            discard(backend, "k11000", "k18000");
            backend.sync();
        }
        try (StorageBackend backend = open()) {
            backend.reclaim();
            records.subMap("k11000", "k18000").clear();
            assertThat(Records.all(backend, TWO).equals(records)).isTrue();
        }
    }

    /** Writes 10,000 records, and lets the engine move them to their final files. */
    private NavigableMap<String, String> fill(StorageBackend backend, int valueBytes) {
        Random random = new Random(5);
        NavigableMap<String, String> records = new TreeMap<>();
        for (int commit = 0; commit < 10; commit++) {
            try (WriteTxn txn = backend.begin()) {
                for (int i = 0; i < 1000; i++) {
                    StringBuilder value = new StringBuilder();
                    random.ints(valueBytes, '!', '~').forEach(value::appendCodePoint);
                    String key = "k" + (10_000 + records.size());
                    records.put(key, value.toString());
                    Records.put(txn, TWO, key, value.toString());
                }
                txn.commit(commit);
            }
            backend.sync();
        }
        if (provider().capabilities().contains(StorageCapability.RECLAIM)) {
            backend.reclaim();
        }
        return records;
    }

    private void discard(StorageBackend backend, String from, String to) {
        byte[] next = Records.bytes(from);
        for (int calls = 0; next != null; calls++) {
            assertThat(calls).as("calls for 10,000 records").isLessThan(10_000);
            try (WriteTxn txn = backend.begin()) {
                next = txn.discard(TWO, next, Records.bytes(to), 700);
                txn.commit(30);
            }
        }
    }

    private void requireOutside(StorageBackend backend, NavigableMap<String, String> records) {
        NavigableMap<String, String> found = Records.all(backend, TWO);
        assertThat(found.headMap("k11000").equals(records.headMap("k11000"))).isTrue();
        assertThat(found.tailMap("k18000").equals(records.tailMap("k18000"))).isTrue();
    }
}
