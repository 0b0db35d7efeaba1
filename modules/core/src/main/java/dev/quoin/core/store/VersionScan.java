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

    /** Opens a scan before the first version. */
    public VersionScan(StoreView view) {
        head = view.backend().sweep(Tables.HEAD, null, null);
        history = view.backend().sweep(Tables.HISTORY, null, null);
    }

    /** Moves to the next version. Must not be called again after it has returned false. */
    public boolean next() {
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
