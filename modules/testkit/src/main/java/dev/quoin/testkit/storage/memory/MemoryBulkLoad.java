package dev.quoin.testkit.storage.memory;

import dev.quoin.api.storage.BulkLoad;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** The model's bulk load, which is one transaction. */
final class MemoryBulkLoad implements BulkLoad {
    private final WriteTxn txn;
    private final long index;
    private final Map<Table, byte[]> lastKeys = new HashMap<>();

    MemoryBulkLoad(StorageBackend backend) {
        index = backend.appliedIndex();
        txn = backend.begin();
    }

    @Override
    public Sorter newSorter() {
        Map<byte[], byte[]> records = new TreeMap<>(Arrays::compareUnsigned);
        return new Sorter() {
            @Override
            public void add(byte[] key, byte[] value) {
                records.put(key, value);
            }

            @Override
            public void drain(BiConsumer<byte[], byte[]> visitor) {
                records.forEach(visitor);
            }

            @Override
            public void close() {
                records.clear();
            }
        };
    }

    @Override
    public void append(Table table, byte[] key, byte[] value) {
        if (Arrays.compareUnsigned(key, lastKeys.getOrDefault(table, new byte[0])) <= 0) {
            throw new IllegalArgumentException("a key is out of order in table " + table.name());
        }
        txn.put(table, key, value);
        lastKeys.put(table, key);
    }

    @Override
    public void finish() {
        txn.commit(index);
    }

    @Override
    public void close() {
        txn.close();
    }
}
