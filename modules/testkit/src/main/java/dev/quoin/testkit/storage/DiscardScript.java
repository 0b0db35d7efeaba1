package dev.quoin.testkit.storage;

import static dev.quoin.testkit.storage.StorageFixture.TWO;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.WriteTxn;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Three commits: one fills a range, one writes a record on each side of it, and one discards the range. */
final class DiscardScript {
    private static final long FILLED = 1;
    private static final long SURROUNDED = 2;
    private static final long DISCARDED = 3;

    private static final String FROM = "k";
    private static final String TO = "l";
    private static final int RECORDS = 100;

    private DiscardScript() {}

    static void fill(StorageBackend backend) {
        try (WriteTxn txn = backend.begin()) {
            inside().forEach((key, value) -> Records.put(txn, TWO, key, value));
            txn.commit(FILLED);
        }
    }

    static void surround(StorageBackend backend) {
        try (WriteTxn txn = backend.begin()) {
            outside().forEach((key, value) -> Records.put(txn, TWO, key, value));
            txn.commit(SURROUNDED);
        }
    }

    static void discard(StorageBackend backend) {
        try (WriteTxn txn = backend.begin()) {
            byte[] next = Records.bytes(FROM);
            while (next != null) {
                next = txn.discard(TWO, next, Records.bytes(TO), RECORDS);
            }
            txn.commit(DISCARDED);
        }
    }

    /** Fails unless the store has the records outside the range, and also those inside if it has lost the discard. */
    static void verify(StorageBackend backend, long synced) {
        long index = backend.appliedIndex();
        if (index < synced) {
            throw new AssertionError("commit " + synced + " was reported as durable, but the store is at " + index);
        }
        NavigableMap<String, String> records = Records.all(backend, TWO);
        if (index < DISCARDED && !records.subMap(FROM, TO).equals(inside())) {
            throw new AssertionError("the discard was lost, but its range is not intact");
        }
        records.subMap(FROM, TO).clear();
        if (!records.equals(outside())) {
            throw new AssertionError("the records outside the discarded range have changed");
        }
    }

    private static NavigableMap<String, String> inside() {
        NavigableMap<String, String> records = new TreeMap<>();
        for (int i = 0; i < RECORDS; i++) {
            records.put(FROM + i, "value " + i);
        }
        return records;
    }

    private static NavigableMap<String, String> outside() {
        NavigableMap<String, String> records = new TreeMap<>();
        records.put("j", "before");
        records.put(TO, "after");
        return records;
    }
}
