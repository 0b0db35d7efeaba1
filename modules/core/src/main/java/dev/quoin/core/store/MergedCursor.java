package dev.quoin.core.store;

import dev.quoin.api.storage.Cursor;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Merges a few cursors that share no key. Invariant: each is on its nearest key in the direction of the last move,
 * counting the current key.
 */
final class MergedCursor implements Cursor {
    private final Part[] parts;
    private @Nullable Part current;
    private boolean ascends;

    private static final class Part {
        final Cursor rows;

        /** A copy of the key, or null at the end. */
        byte @Nullable [] key;

        Part(Cursor rows) {
            this.rows = rows;
        }

        void moved(boolean isOnRow) {
            key = isOnRow ? Keys.copy(rows.key()) : null;
        }
    }

    MergedCursor(List<Cursor> cursors) {
        parts = cursors.stream().map(Part::new).toArray(Part[]::new);
    }

    private boolean moveAll(Predicate<Cursor> move, boolean ascending) {
        for (Part part : parts) {
            part.moved(move.test(part.rows));
        }
        ascends = ascending;
        return choose();
    }

    private boolean choose() {
        Part nearest = null;
        for (Part part : parts) {
            if (part.key != null
                    && (nearest == null || (Arrays.compareUnsigned(part.key, nearest.key) < 0) == ascends)) {
                nearest = part;
            }
        }
        current = nearest;
        return nearest != null;
    }

    @Override
    public boolean first() {
        return moveAll(Cursor::first, true);
    }

    @Override
    public boolean last() {
        return moveAll(Cursor::last, false);
    }

    @Override
    public boolean seek(byte[] target) {
        if (current == null || !ascends || Arrays.compareUnsigned(current.key, target) > 0) {
            return moveAll(rows -> rows.seek(target), true);
        }
        for (Part part : parts) {
            // A part often has only one row of the key that the caller skips, and a step is cheaper than a seek.
            if (isBefore(part, target)) {
                part.moved(part.rows.next());
            }
            if (isBefore(part, target)) {
                part.moved(part.rows.seek(target));
            }
        }
        return choose();
    }

    private static boolean isBefore(Part part, byte[] target) {
        return part.key != null && Arrays.compareUnsigned(part.key, target) < 0;
    }

    @Override
    public boolean seekBefore(byte[] target) {
        return moveAll(rows -> rows.seekBefore(target), false);
    }

    @Override
    public boolean next() {
        Part part = current();
        if (!ascends) {
            return seek(Keys.after(Keys.copy(key())));
        }
        part.moved(part.rows.next());
        return choose();
    }

    @Override
    public boolean previous() {
        Part part = current();
        if (ascends) {
            return seekBefore(Keys.copy(key()));
        }
        part.moved(part.rows.previous());
        return choose();
    }

    private Part current() {
        if (current == null) {
            throw new IllegalStateException("cursor is not positioned");
        }
        return current;
    }

    @Override
    public ByteBuffer key() {
        return current().rows.key();
    }

    @Override
    public ByteBuffer value() {
        return current().rows.value();
    }

    @Override
    public void close() {
        for (Part part : parts) {
            part.rows.close();
        }
    }
}
