package dev.quoin.backend.support;

import java.util.Map;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/**
 * The pending writes that lie within a cursor's bounds, sorted by key. A deletion has the value
 * {@link PendingWrites#REMOVED}.
 */
public interface Writes {
    /** Returns the first write, or null if there is none. */
    Map.@Nullable Entry<byte[], byte[]> first();

    /** Returns the last write, or null if there is none. */
    Map.@Nullable Entry<byte[], byte[]> last();

    /** Returns the first write whose key is greater than or equal to {@code key}, or null if there is none. */
    Map.@Nullable Entry<byte[], byte[]> ceiling(byte[] key);

    /** Returns the first write whose key is greater than {@code key}, or null if there is none. */
    Map.@Nullable Entry<byte[], byte[]> higher(byte[] key);

    /** Returns the last write whose key is less than {@code key}, or null if there is none. */
    Map.@Nullable Entry<byte[], byte[]> lower(byte[] key);

    /** Called when a cursor has skipped some of these deletions. */
    default void skipped(long deletions) {}

    /** Returns a view of the writes in a map. */
    static Writes of(NavigableMap<byte[], byte[]> map) {
        return new Writes() {
            @Override
            public Map.@Nullable Entry<byte[], byte[]> first() {
                return map.firstEntry();
            }

            @Override
            public Map.@Nullable Entry<byte[], byte[]> last() {
                return map.lastEntry();
            }

            @Override
            public Map.@Nullable Entry<byte[], byte[]> ceiling(byte[] key) {
                return map.ceilingEntry(key);
            }

            @Override
            public Map.@Nullable Entry<byte[], byte[]> higher(byte[] key) {
                return map.higherEntry(key);
            }

            @Override
            public Map.@Nullable Entry<byte[], byte[]> lower(byte[] key) {
                return map.lowerEntry(key);
            }
        };
    }
}
