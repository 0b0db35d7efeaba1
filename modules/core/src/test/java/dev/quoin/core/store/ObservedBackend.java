package dev.quoin.core.store;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.StorageStats;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.ValueTaker;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.testkit.storage.memory.MemoryBackendProvider;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;

/** A backend in memory that lets a test act between its transactions, and replace its content. */
final class ObservedBackend implements StorageBackend {
    private volatile StorageBackend content;
    private Runnable beforeBegin = () -> {};
    private Runnable beforeCommit = () -> {};
    private Runnable afterCommit = () -> {};
    private int commits;
    private long reads;
    private long takenValues;
    private boolean scramblesDiscarded;

    ObservedBackend() {
        MemoryBackendProvider provider = new MemoryBackendProvider();
        content = provider.open(
                provider.configSpec().read(Map.of()), new StorageBackendContext(Path.of("data"), Tables.ALL));
    }

    void beforeBegin(Runnable action) {
        beforeBegin = action;
    }

    void beforeCommit(Runnable action) {
        beforeCommit = action;
    }

    void afterCommit(Runnable action) {
        afterCommit = action;
    }

    /** Lets a discard finish at once, and leave records that make any reader fail. */
    void scrambleDiscarded(boolean scrambles) {
        scramblesDiscarded = scrambles;
    }

    int commits() {
        return commits;
    }

    /** Returns the number of calls to all views and their cursors. */
    long reads() {
        return reads;
    }

    /** Returns the number of values that {@link Cursor#nextValues} has passed on. */
    long takenValues() {
        return takenValues;
    }

    private <T> T counted(Class<T> type, T target) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, method, args) -> {
            reads++;
            if (args != null && args[0] instanceof ValueTaker taker) {
                args[0] = (ValueTaker) value -> {
                    takenValues++;
                    return taker.take(value);
                };
            }
            try {
                Object result = method.invoke(target, args);
                return result instanceof Cursor cursor ? counted(Cursor.class, cursor) : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }));
    }

    void replaceWith(ObservedBackend other) {
        content = other.content;
    }

    /** Returns a copy of the state that would remain after a crash, assuming that the last commit was durable. */
    ObservedBackend copy() {
        ObservedBackend copy = new ObservedBackend();
        try (ReadView view = openView();
                WriteTxn txn = copy.begin()) {
            for (Table table : Tables.ALL) {
                try (Cursor rows = view.cursor(table, null, null)) {
                    for (boolean on = rows.first(); on; on = rows.next()) {
                        txn.put(table, Keys.copy(rows.key()), Keys.copy(rows.value()));
                    }
                }
            }
            txn.commit(appliedIndex());
        }
        return copy;
    }

    @Override
    public WriteTxn begin() {
        beforeBegin.run();
        WriteTxn txn = content.begin();
        return new WriteTxn() {
            @Override
            public void commit(long appliedIndex) {
                beforeCommit.run();
                txn.commit(appliedIndex);
                commits++;
                afterCommit.run();
            }

            @Override
            public void put(Table table, byte[] key, byte[] value) {
                txn.put(table, key, value);
            }

            @Override
            public void delete(Table table, byte[] key) {
                txn.delete(table, key);
            }

            @Override
            public byte[] discard(Table table, byte[] from, byte[] to, int maxRecords) {
                if (!scramblesDiscarded) {
                    return txn.discard(table, from, to, maxRecords);
                }
                try (ReadView before = content.openView();
                        Cursor rows = before.cursor(table, from, to)) {
                    for (boolean on = rows.first(); on; on = rows.next()) {
                        txn.put(table, Keys.copy(rows.key()), new byte[] {-1});
                    }
                }
                return null;
            }

            @Override
            public ByteBuffer get(Table table, byte[] key) {
                return txn.get(table, key);
            }

            @Override
            public Cursor cursor(Table table, byte[] from, byte[] to) {
                return txn.cursor(table, from, to);
            }

            @Override
            public void close() {
                txn.close();
            }
        };
    }

    @Override
    public ReadView openView() {
        return counted(ReadView.class, content.openView());
    }

    @Override
    public long appliedIndex() {
        return content.appliedIndex();
    }

    @Override
    public long durableIndex() {
        return content.durableIndex();
    }

    @Override
    public long sync() {
        return content.sync();
    }

    @Override
    public StorageStats stats() {
        return content.stats();
    }

    @Override
    public void checkpoint(Path target) {
        content.checkpoint(target);
    }

    @Override
    public void reclaim() {
        content.reclaim();
    }

    @Override
    public void close() {
        content.close();
    }
}
