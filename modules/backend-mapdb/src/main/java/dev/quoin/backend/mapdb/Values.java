package dev.quoin.backend.mapdb;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.mapdb.Serializer;
import org.mapdb.Store;

/**
 * The encoding of a value in a tree. A small value is stored inline, after a tag byte of 0. A large value is stored in
 * a separate record, and the tree holds a tag byte of 1 followed by that record's ID. MapDB rewrites a whole node of 32
 * entries on each change, so large inline values would make changes slow.
 */
final class Values {
    private static final int LARGE = 1024;
    private static final byte INLINE = 0;
    private static final byte EXTERNAL = 1;

    private Values() {}

    static byte[] store(Store store, byte[] value) {
        if (value.length > LARGE) {
            long record = store.put(value, Serializer.BYTE_ARRAY_NOSIZE);
            return ByteBuffer.allocate(1 + Long.BYTES)
                    .put(EXTERNAL)
                    .putLong(record)
                    .array();
        }
        return ByteBuffer.allocate(1 + value.length).put(INLINE).put(value).array();
    }

    static ByteBuffer load(Store store, byte[] stored) {
        if (stored[0] == INLINE) {
            return ByteBuffer.wrap(stored, 1, stored.length - 1).slice();
        }
        return ByteBuffer.wrap(loadExternal(store, stored));
    }

    /** Returns true if the value is in a record of its own. */
    static boolean isExternal(byte[] stored) {
        return stored[0] == EXTERNAL;
    }

    static byte[] loadExternal(Store store, byte[] stored) {
        return store.get(record(stored), Serializer.BYTE_ARRAY_NOSIZE);
    }

    /** Frees the record of a value that was replaced or removed. */
    static void free(Store store, byte @Nullable [] stored) {
        if (stored != null && stored[0] == EXTERNAL) {
            store.delete(record(stored), Serializer.BYTE_ARRAY_NOSIZE);
        }
    }

    private static long record(byte[] stored) {
        return ByteBuffer.wrap(stored).getLong(1);
    }
}
