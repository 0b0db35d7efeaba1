package dev.quoin.core.store;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.StorageException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/**
 * Scans a past revision whose {@link ChangedKeys} are known. It takes the unchanged keys from the head table, and looks
 * up the others in the history table. It therefore never meets the keys that were deleted before the revision.
 */
final class RecentScan implements KeyScan {
    private final StoreView owner;
    private final long revision;
    private final boolean descending;
    private final Cursor head;
    private final Iterator<Map.Entry<byte[], Long>> changes;
    private final KvRecord fields = new KvRecord();
    private Map.@Nullable Entry<byte[], Long> change;
    private ByteBuffer record = ByteBuffer.allocate(0);
    private boolean isOnHead;
    private boolean isHeadVisited;
    private boolean begun;
    private boolean closed;

    RecentScan(StoreView owner, Cursor head, NavigableMap<byte[], Long> changed, long revision, boolean descending) {
        this.owner = owner;
        this.head = head;
        this.revision = revision;
        this.descending = descending;
        changes = (descending ? changed.descendingMap() : changed).entrySet().iterator();
        change = changes.hasNext() ? changes.next() : null;
    }

    @Override
    public boolean next() {
        owner.requireNotRefused();
        if (!begun) {
            begun = true;
            isOnHead = descending ? head.last() : head.first();
        }
        while (true) {
            if (isHeadVisited) {
                isHeadVisited = false;
                isOnHead = descending ? head.previous() : head.next();
            }
            Map.Entry<byte[], Long> changed = change;
            if (changed != null && (!isOnHead || precedesHead(changed.getKey()))) {
                change = changes.hasNext() ? changes.next() : null;
                ByteBuffer version = lookUp(changed.getKey(), changed.getValue());
                if (version == null) {
                    continue;
                }
                record = version;
                return true;
            }
            if (!isOnHead) {
                return false;
            }
            isHeadVisited = true;
            record = head.value();
            if (fields.read(record).modRevision() <= revision) {
                return true;
            }
        }
    }

    private boolean precedesHead(byte[] key) {
        int order = Keys.compare(head.key(), key);
        return descending ? order < 0 : order > 0;
    }

    private @Nullable ByteBuffer lookUp(byte[] key, long modRevision) {
        if (modRevision == 0) {
            return owner.past(key, revision);
        }
        ByteBuffer version = owner.history().find(key, modRevision, revision);
        if (version == null || !version.hasRemaining()) {
            throw new StorageException(
                    StorageException.Kind.CORRUPT, "a changed key has no version with revision " + modRevision);
        }
        return ByteBuffer.wrap(Keys.copy(version));
    }

    @Override
    public ByteBuffer record() {
        owner.requireNotRefused();
        return record;
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            head.close();
            owner.scanClosed();
        }
    }
}
