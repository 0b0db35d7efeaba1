package dev.quoin.core.store;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A row of the revision log.
 *
 * <p>The row key is the revision (8 bytes) followed by the user key. The value starts with flags (1 byte) and the
 * position within the revision (4 bytes). Next come the revision of the previous version (8 bytes, absent for a new
 * key) and the length of the previous version (4 bytes, absent in rows from early releases).
 *
 * <p>The versions themselves are stored in the head or history table, with one exception. If a transaction puts a key
 * and then deletes it, both changes share one row, and that row carries the version that was put. Only watchers and
 * hashes see that version.
 *
 * @param revision the revision
 * @param key the user key
 * @param sub the zero-based position among the changes of the revision
 * @param deletion whether the key was deleted
 * @param creation whether the key did not exist before
 * @param previous the revision of the superseded version, or 0 if there is none
 * @param previousBytes the length of that version's record, or -1 if unknown
 * @param deletedPut the version that was put earlier in the same revision, or null
 */
public record LogRow(
        long revision,
        byte[] key,
        int sub,
        boolean deletion,
        boolean creation,
        long previous,
        int previousBytes,
        @Nullable DeletedPut deletedPut) {
    private static final int DELETION = 1;
    private static final int CREATION = 2;
    private static final int DELETED_PUT = 4;
    private static final int DELETED_PUT_CREATION = 8;
    /** Set if the length of the previous version follows its revision. */
    private static final int SIZED = 16;

    /**
     * A version that was deleted within its own revision.
     *
     * @param sub its position within the revision
     * @param creation whether the key did not exist before it
     * @param record the version
     */
    public record DeletedPut(int sub, boolean creation, byte[] record) {}

    /** Encodes a row key. */
    public static byte[] key(long revision, byte[] userKey) {
        byte[] key = new byte[Long.BYTES + userKey.length];
        ByteBuffer.wrap(key).putLong(revision);
        System.arraycopy(userKey, 0, key, Long.BYTES, userKey.length);
        return key;
    }

    /** Returns a bound that sorts before all rows of a revision and after all rows of earlier ones. */
    public static byte[] lowerBound(long revision) {
        return Keys.ofLong(revision);
    }

    /** Returns the revision in a row's key. */
    public static long revision(ByteBuffer rowKey) {
        return rowKey.getLong(rowKey.position());
    }

    /** Encodes the row value for a new key. */
    public static byte[] creation(int sub) {
        byte[] value = new byte[1 + Integer.BYTES];
        ByteBuffer.wrap(value).put((byte) CREATION).putInt(sub);
        return value;
    }

    /** Encodes the row value for a key that has a previous version. */
    public static byte[] change(int sub, boolean deletion, long previous, int previousBytes) {
        byte[] value = new byte[2 * Integer.BYTES + 1 + Long.BYTES];
        ByteBuffer.wrap(value)
                .put((byte) (SIZED | (deletion ? DELETION : 0)))
                .putInt(sub)
                .putLong(previous)
                .putInt(previousBytes);
        return value;
    }

    /**
     * Encodes a row value without the length of the previous version. Used if the length is unknown or that version no
     * longer exists.
     */
    static byte[] change(int sub, boolean deletion, long previous) {
        byte[] value = new byte[1 + Integer.BYTES + Long.BYTES];
        ByteBuffer.wrap(value).put((byte) (deletion ? DELETION : 0)).putInt(sub).putLong(previous);
        return value;
    }

    /** Encodes the row value. */
    public byte[] value() {
        if (deletedPut == null && previousBytes >= 0) {
            return change(sub, deletion, previous, previousBytes);
        }
        byte[] plain = creation ? creation(sub) : change(sub, deletion, previous);
        if (deletedPut == null) {
            return plain;
        }
        plain[0] |= (byte) (DELETED_PUT | (deletedPut.creation() ? DELETED_PUT_CREATION : 0));
        byte[] record = deletedPut.record();
        return ByteBuffer.wrap(Arrays.copyOf(plain, plain.length + Integer.BYTES + record.length))
                .position(plain.length)
                .putInt(deletedPut.sub())
                .put(record)
                .array();
    }

    /** Reads a row. */
    public static LogRow read(ByteBuffer rowKey, ByteBuffer rowValue) {
        byte[] key = new byte[rowKey.remaining() - Long.BYTES];
        rowKey.get(rowKey.position() + Long.BYTES, key);
        ByteBuffer rest = rowValue.duplicate();
        int flags = rest.get();
        int sub = rest.getInt();
        boolean creation = (flags & CREATION) != 0;
        long previous = creation ? 0 : rest.getLong();
        int previousBytes = (flags & SIZED) == 0 ? -1 : rest.getInt();
        DeletedPut deletedPut = (flags & DELETED_PUT) == 0
                ? null
                : new DeletedPut(rest.getInt(), (flags & DELETED_PUT_CREATION) != 0, Keys.copy(rest));
        return new LogRow(
                revision(rowKey), key, sub, (flags & DELETION) != 0, creation, previous, previousBytes, deletedPut);
    }
}
