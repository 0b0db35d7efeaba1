package dev.quoin.backend.support.layered;

import dev.quoin.api.storage.Table;
import dev.quoin.backend.support.PendingWrites;
import dev.quoin.backend.support.Writes;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Holds the commits since the last sync. Every version of a key is kept with its commit number, so a view needs only a
 * commit number to select the versions that it sees. Supports one writer and any number of readers. The writer does not
 * block the readers.
 */
public final class Memtable {
    private static final int OVERHEAD = 120;
    private static final long MIN_FLUSH_SKIPS = 100_000;
    private static final long FLUSHED_BYTES_PER_SKIP = 32;

    private final ConcurrentNavigableMap<byte[], Version>[] tables;
    private final LongAdder skipped = new LongAdder();
    private final LongAdder skippedInStore;
    private long bytes;
    private long lastBytes;

    /** The number of open read views that use this memtable. Guarded by {@link RetainedMemtables}. */
    int views;
    /** True after this memtable has left the backend's layers. Guarded by {@link RetainedMemtables}. */
    boolean retired;

    /** A version of a key: the value written by one commit, and a link to the previous version. */
    record Version(long commit, byte[] value, @Nullable Version older) {
        static @Nullable Version at(@Nullable Version newest, long commit) {
            Version version = newest;
            while (version != null && version.commit > commit) {
                version = version.older;
            }
            return version;
        }
    }

    /** Receives the writes of a table. */
    public interface Visitor {
        /** Receives a key with its latest value, or {@link PendingWrites#REMOVED}. */
        void write(byte[] key, byte[] value);
    }

    Memtable(int tables) {
        this(tables, new LongAdder());
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private Memtable(int tables, LongAdder skippedInStore) {
        this.skippedInStore = skippedInStore;
        this.tables = new ConcurrentNavigableMap[tables];
        for (int i = 0; i < tables; i++) {
            this.tables[i] = new ConcurrentSkipListMap<>(Arrays::compareUnsigned);
        }
    }

    /** Returns an empty memtable for the same store. */
    Memtable successor() {
        return new Memtable(tables.length, skippedInStore);
    }

    /** Returns the number of deletions that cursors have skipped in all memtables of the store. */
    long skippedInStore() {
        return skippedInStore.sum();
    }

    /** Returns true if skipping this memtable's deletions has cost cursors about as much time as a flush would. */
    boolean isWorthFlushing() {
        return skipped.sum() > MIN_FLUSH_SKIPS + bytes / FLUSHED_BYTES_PER_SKIP;
    }

    /**
     * Merges this memtable and {@code later} into a new memtable, which holds only the latest write of each key. A
     * value that was put and then deleted takes no space in the result. The result lacks older versions, so only views
     * that are opened after this call may use it.
     */
    Memtable with(Memtable later) {
        Memtable both = successor();
        for (int ordinal = 0; ordinal < tables.length; ordinal++) {
            both.addLast(ordinal, tables[ordinal]);
            both.addLast(ordinal, later.tables[ordinal]);
        }
        return both;
    }

    private void addLast(int ordinal, Map<byte[], Version> writes) {
        writes.forEach((key, version) -> {
            Version before = tables[ordinal].put(key, new Version(version.commit, version.value, null));
            bytes += version.value.length - (before == null ? -key.length - OVERHEAD : before.value.length);
        });
        lastBytes = bytes;
    }

    /** Adds the writes of a commit. Views at this commit or a later one see them. */
    void add(PendingWrites writes, long commit) {
        for (int ordinal = 0; ordinal < tables.length; ordinal++) {
            NavigableMap<byte[], byte[]> written = writes.of(ordinal);
            if (written != null) {
                Map<byte[], Version> table = tables[ordinal];
                written.forEach((key, value) -> {
                    // Most keys are not in the memtable yet, so putIfAbsent usually adds them with a single search.
                    Version before = table.putIfAbsent(key, new Version(commit, value, null));
                    if (before != null) {
                        table.put(key, new Version(commit, value, before));
                    }
                    int added = key.length + value.length + OVERHEAD;
                    bytes += added;
                    lastBytes += before == null ? added : value.length - before.value.length;
                });
            }
        }
    }

    /** Returns the approximate heap usage in bytes: all keys and values, plus overhead per write. */
    public long bytes() {
        return bytes;
    }

    /** Returns the part of {@link #bytes} that the engine receives: the latest value of each key. */
    public long lastBytes() {
        return lastBytes;
    }

    byte @Nullable [] find(Table table, byte[] key, long commit) {
        Version version = Version.at(tables[table.ordinal()].get(key), commit);
        return version == null ? null : version.value;
    }

    /** Returns the number of tables. */
    public int tables() {
        return tables.length;
    }

    /** Returns true if the table with this ordinal has no writes. */
    public boolean isEmpty(int ordinal) {
        return tables[ordinal].isEmpty();
    }

    /** Visits the latest write of each key of a table, in key order. */
    public void forEach(int ordinal, Visitor visitor) {
        tables[ordinal].forEach((key, version) -> visitor.write(key, version.value));
    }

    /** Returns a table's writes in a key range, as of the given commit. The range must not be empty. */
    Writes within(Table table, byte @Nullable [] from, byte @Nullable [] to, long commit) {
        ConcurrentNavigableMap<byte[], Version> map = tables[table.ordinal()];
        ConcurrentNavigableMap<byte[], Version> tail = from == null ? map : map.tailMap(from, true);
        return new WritesAtCommit(this, to == null ? tail : tail.headMap(to, false), commit);
    }

    /** Called when a cursor has skipped some of this memtable's deletions. */
    void skipped(long deletions) {
        skipped.add(deletions);
        skippedInStore.add(deletions);
    }
}
