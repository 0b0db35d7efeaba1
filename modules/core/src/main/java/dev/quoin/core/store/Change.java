package dev.quoin.core.store;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One change in the revision log. A row holds two changes if its revision put a key and then deleted it.
 *
 * @param row the revision log row that holds the change
 * @param deletedPut the put, if this change is the first of two in the row; otherwise null
 */
public record Change(LogRow row, LogRow.@Nullable DeletedPut deletedPut) {
    /** Returns the position of the change within its revision. */
    public int sub() {
        return deletedPut == null ? row.sub() : deletedPut.sub();
    }

    /** Returns true if the change deleted the key. */
    public boolean isDeletion() {
        return deletedPut == null && row.deletion();
    }

    /**
     * Reads this change as an event for watchers.
     *
     * @param withPrevious whether to include the version that the key had before this revision
     */
    public Event event(StoreView view, boolean withPrevious) {
        return new Event(isDeletion(), row.key(), record(view), withPrevious ? previous(view) : null);
    }

    /** Returns the length of the version that the key had before this revision, or -1 if it had none. */
    public int previousLength(StoreView view) {
        if (row.previous() != 0 && row.previousBytes() >= 0) {
            return row.previousBytes();
        }
        byte[] previous = previous(view);
        return previous == null ? -1 : previous.length;
    }

    private byte[] record(StoreView view) {
        if (deletedPut != null) {
            return deletedPut.record();
        }
        if (row.deletion()) {
            return KvRecord.encodeTombstone(row.key(), row.revision());
        }
        ByteBuffer found = view.madeAt(row.key(), row.revision());
        if (found == null) {
            throw new IllegalStateException(
                    "the revision log refers to revision " + row.revision() + " of a key that has no such version");
        }
        return Keys.copy(found);
    }

    private byte @Nullable [] previous(StoreView view) {
        return row.previous() == 0
                ? null
                : view.backend().getArray(Tables.HISTORY, HistoryKey.of(row.key(), row.previous()));
    }
}
