package dev.quoin.core.store;

import dev.quoin.api.storage.Cursor;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Scans all versions and deletions in the store's own order: by key, and the newest of each key first. Bypasses the
 * backend's cache. Used by one thread at a time.
 */
public final class VersionScan implements AutoCloseable {
    private final Cursor head;
    private final Cursor history;
    private final KvRecord fields = new KvRecord();
    private byte @Nullable [] headKey;
    private byte @Nullable [] historyKey;
    private boolean begun;
    private boolean isOnHead;
    private byte[] key = Keys.EMPTY;
    private ByteBuffer record = ByteBuffer.allocate(0);
    private long revision;
    private long supersededAt;
    private final boolean skipsDeleted;
    /** True if the current key is deleted, but only {@link Orphans} remain of it. */
    private boolean isDeleted;

    private boolean hasSkipped;

    /** Opens a scan before the first version. It skips the keys that {@link #isSkipped} identifies. */
    public VersionScan(StoreView view) {
        this(view, true);
    }

    /** Like {@link #VersionScan(StoreView)}, for the keys in a range. */
    public VersionScan(StoreView view, KeyRange range) {
        this(view, range, true);
    }

    VersionScan(StoreView view, boolean skipsDeleted) {
        this(view, new KeyRange(Keys.EMPTY, null, false), skipsDeleted);
    }

    private VersionScan(StoreView view, KeyRange range, boolean skipsDeleted) {
        this.skipsDeleted = skipsDeleted;
        head = view.backend().sweep(Tables.HEAD, range.from(), range.to());
        history = view.cursorsAt(History.ALL_REVISIONS, true).openHistory(range);
    }

    /** Moves to the next version. Must not be called again after it has returned false. */
    public boolean next() {
        while (step()) {
            if (supersededAt == Long.MAX_VALUE) {
                isDeleted = !isOnHead && record.hasRemaining();
            }
            if (!skipsDeleted || !isDeleted) {
                return true;
            }
            hasSkipped = true;
        }
        return false;
    }

    /** Returns true if the scan has skipped a key. */
    public boolean hasSkipped() {
        return hasSkipped;
    }

    /**
     * Returns true if a key is deleted, and only {@link Orphans} remain of it. In a list of all versions, the key would
     * seem to exist.
     */
    public static boolean isSkipped(StoreView view, byte[] key) {
        return view.backend().get(Tables.HEAD, key) == null && view.past(key, Long.MAX_VALUE) != null;
    }

    /** Returns true if the version is in the head table. */
    boolean isOnHead() {
        return isOnHead;
    }

    private boolean step() {
        if (!begun || isOnHead) {
            headKey = (begun ? head.next() : head.first()) ? Keys.copy(head.key()) : null;
        }
        if (!begun || !isOnHead) {
            historyKey = (begun ? history.next() : history.first()) ? HistoryKey.userKey(history.key()) : null;
        }
        begun = true;
        isOnHead = headKey != null && (historyKey == null || Arrays.compareUnsigned(headKey, historyKey) <= 0);
        byte[] next = isOnHead ? headKey : historyKey;
        if (next == null) {
            return false;
        }
        supersededAt = Arrays.equals(key, next) ? revision : Long.MAX_VALUE;
        key = next;
        record = isOnHead ? head.value() : history.value();
        revision = isOnHead ? fields.read(record).modRevision() : HistoryKey.revision(history.key());
        return true;
    }

    public byte[] key() {
        return key;
    }

    public long revision() {
        return revision;
    }

    /** Returns the revision of the key's next change, or {@link Long#MAX_VALUE} if there is none. */
    public long supersededAt() {
        return supersededAt;
    }

    /** Returns the version, which is empty for a deletion. The buffer is valid until the scan moves. */
    public ByteBuffer record() {
        return record;
    }

    @Override
    public void close() {
        head.close();
        history.close();
    }
}
