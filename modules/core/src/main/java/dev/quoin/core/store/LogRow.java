package dev.quoin.core.store;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A row of the revision log.
 *
 * <p>The row key is the revision (8 bytes) followed by the user key. The value starts with flags (1 byte) and the
 * position within the revision (4 bytes). Next come the revision of the previous version (8 bytes, absent for a new
 * key), the length of the previous version (4 bytes, absent in rows from early releases), and the earlier changes.
 *
 * <p>All changes that one revision makes to a key share one row. etcd lets a transaction put a key at most once, so the
 * longest sequence is a deletion, a put and another deletion. The versions themselves are stored in the head or history
 * table, except that the row carries a version that its own revision deleted. Only watchers and hashes see that
 * version.
 *
 * @param revision the revision
 * @param key the user key
 * @param sub the zero-based position of the last change among the changes of the revision
 * @param deletion whether the last change deleted the key
 * @param creation whether the revision created a key that did not exist before it
 * @param previous the revision of the superseded version, or 0 if there is none
 * @param previousBytes the length of that version's record, or -1 if unknown
 * @param earlierDeletion the position of a deletion that preceded the put in the same revision, or -1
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
        int earlierDeletion,
        @Nullable DeletedPut deletedPut) {
    /** The result of {@link #peekPrevious} for a new key. */
    static final long CREATED = -1;

    private static final int DELETION = 1;
    private static final int CREATION = 2;
    private static final int DELETED_PUT = 4;
    private static final int DELETED_PUT_CREATION = 8;
    /** Set if the length of the previous version follows its revision. */
    private static final int SIZED = 16;
    /** Occurs only in a store with {@link StoreFormat#WITH_EARLIER_DELETIONS}. */
    private static final int EARLIER_DELETION = 32;

    private static final int ALL_FLAGS = 2 * EARLIER_DELETION - 1;

    /**
     * A version that was deleted within its own revision.
     *
     * @param sub its position within the revision
     * @param creation whether the key did not exist before the revision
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

    /**
     * Returns the revision of the superseded version in a row's value, or {@link #CREATED}. Returns 0 for a value that
     * is too short or has unknown flags, so that the caller leaves it to {@link #read}.
     */
    static long peekPrevious(ByteBuffer rowValue) {
        int at = rowValue.position();
        int flags = rowValue.remaining() > Integer.BYTES ? rowValue.get(at) : ~ALL_FLAGS;
        if (flags == CREATION) {
            return CREATED;
        }
        boolean hasPrevious =
                (flags & (~ALL_FLAGS | CREATION)) == 0 && rowValue.remaining() > Integer.BYTES + Long.BYTES;
        return hasPrevious ? rowValue.getLong(at + 1 + Integer.BYTES) : 0;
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

    /** Returns the changes of the row, in the order in which they were made. */
    public List<Change> changes() {
        Change last = new Change(this, Change.Kind.LAST);
        if (earlierDeletion < 0 && deletedPut == null) {
            return List.of(last);
        }
        List<Change> changes = new ArrayList<>();
        if (earlierDeletion >= 0) {
            changes.add(new Change(this, Change.Kind.EARLIER_DELETION));
        }
        if (deletedPut != null) {
            changes.add(new Change(this, Change.Kind.DELETED_PUT));
        }
        changes.add(last);
        return List.copyOf(changes);
    }

    /** Encodes the row value. */
    public byte[] value() {
        byte[] plain = creation
                ? creation(sub)
                : previousBytes >= 0 ? change(sub, deletion, previous, previousBytes) : change(sub, deletion, previous);
        int extra = (earlierDeletion < 0 ? 0 : Integer.BYTES)
                + (deletedPut == null ? 0 : Integer.BYTES + deletedPut.record().length);
        byte[] value = Arrays.copyOf(plain, plain.length + extra);
        ByteBuffer rest = ByteBuffer.wrap(value).position(plain.length);
        if (earlierDeletion >= 0) {
            value[0] |= (byte) EARLIER_DELETION;
            rest.putInt(earlierDeletion);
        }
        if (deletedPut != null) {
            value[0] |= (byte) (DELETED_PUT | (deletedPut.creation() ? DELETED_PUT_CREATION : 0));
            rest.putInt(deletedPut.sub()).put(deletedPut.record());
        }
        return value;
    }

    /** Returns the row of a key at a revision, or null if there is none. */
    static @Nullable LogRow find(ReadView view, long revision, byte[] userKey) {
        byte[] rowKey = key(revision, userKey);
        ByteBuffer found = view.get(Tables.LOG, rowKey);
        return found == null ? null : read(ByteBuffer.wrap(rowKey), found);
    }

    /**
     * Reads a row.
     *
     * @throws StorageException if the row is truncated or has unknown flags
     */
    public static LogRow read(ByteBuffer rowKey, ByteBuffer rowValue) {
        byte[] key = new byte[rowKey.remaining() - Long.BYTES];
        rowKey.get(rowKey.position() + Long.BYTES, key);
        ByteBuffer rest = rowValue.duplicate();
        try {
            int flags = rest.get();
            if ((flags & ~ALL_FLAGS) != 0) {
                throw damaged(rowKey, "has unknown flags");
            }
            int sub = rest.getInt();
            boolean creation = (flags & CREATION) != 0;
            long previous = creation ? 0 : rest.getLong();
            int previousBytes = (flags & SIZED) == 0 ? -1 : rest.getInt();
            int earlierDeletion = (flags & EARLIER_DELETION) == 0 ? -1 : rest.getInt();
            DeletedPut deletedPut = (flags & DELETED_PUT) == 0
                    ? null
                    : new DeletedPut(rest.getInt(), (flags & DELETED_PUT_CREATION) != 0, Keys.copy(rest));
            boolean deletion = (flags & DELETION) != 0;
            return new LogRow(
                    revision(rowKey),
                    key,
                    sub,
                    deletion,
                    creation,
                    previous,
                    previousBytes,
                    earlierDeletion,
                    deletedPut);
        } catch (BufferUnderflowException e) {
            throw damaged(rowKey, "is truncated");
        }
    }

    private static StorageException damaged(ByteBuffer rowKey, String problem) {
        return new StorageException(
                StorageException.Kind.CORRUPT, "a log table row at revision " + revision(rowKey) + " " + problem);
    }
}
