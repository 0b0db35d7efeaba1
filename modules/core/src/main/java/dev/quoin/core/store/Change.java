package dev.quoin.core.store;

import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One change in the revision log. A row holds several changes if its revision changed the key more than once.
 *
 * @param row the revision log row that holds the change
 * @param kind identifies the change within the row
 */
public record Change(LogRow row, Kind kind) {
    /** The changes that a row can hold, in the order in which they are made. */
    public enum Kind {
        /** A deletion after which the revision put the key. */
        EARLIER_DELETION,
        /** A put after which the revision deleted the key. */
        DELETED_PUT,
        /** The put or deletion that readers see at the revision. */
        LAST
    }

    /** Returns the put if this change is a {@link Kind#DELETED_PUT}, and otherwise null. */
    public LogRow.@Nullable DeletedPut deletedPut() {
        return kind == Kind.DELETED_PUT ? row.deletedPut() : null;
    }

    /** Returns the position of the change within its revision. */
    public int sub() {
        return switch (kind) {
            case EARLIER_DELETION -> row.earlierDeletion();
            case DELETED_PUT -> Objects.requireNonNull(row.deletedPut()).sub();
            case LAST -> row.sub();
        };
    }

    /** Returns true if the change deleted the key. */
    public boolean isDeletion() {
        return kind == Kind.EARLIER_DELETION || (kind == Kind.LAST && row.deletion());
    }

    /** Returns true if the change wrote a version that is stored in the head or history table. */
    public boolean isStoredVersion() {
        return kind == Kind.LAST && !row.deletion();
    }

    /**
     * Reads this change as an event for watchers.
     *
     * @param withPrevious whether to include the version that the key had before this revision
     */
    public Event event(StoreView view, boolean withPrevious) {
        return new Event(isDeletion(), row.key(), record(view), withPrevious ? previous(view) : null);
    }

    /** Returns the length of the event's previous version, or -1 if it has none. */
    public int previousLength(StoreView view) {
        if (hasPrevious() && row.previousBytes() >= 0) {
            return row.previousBytes();
        }
        byte[] previous = previous(view);
        return previous == null ? -1 : previous.length;
    }

    /** As in etcd, a put that follows a deletion creates the key, so its event has no previous version. */
    private boolean hasPrevious() {
        return row.previous() != 0 && (row.earlierDeletion() < 0 || isDeletion());
    }

    private byte[] record(StoreView view) {
        LogRow.DeletedPut deletedPut = deletedPut();
        if (deletedPut != null) {
            return deletedPut.record();
        }
        if (isDeletion()) {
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
        return hasPrevious() ? view.history().get(row.key(), row.previous(), row.revision()) : null;
    }
}
