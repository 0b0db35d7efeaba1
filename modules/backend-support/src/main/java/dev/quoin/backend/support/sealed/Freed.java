package dev.quoin.backend.support.sealed;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.WriteTxn;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/**
 * Lists of the pages that newer states no longer use. A page is deleted once no reader uses a state that contains the
 * page. The lists are persisted, so a crash leaks no pages. Accessed only by the writer.
 */
final class Freed {
    private final Deque<Batch> batches = new ArrayDeque<>();

    /** Pages that are unused in the state with this sequence number and in all later states. */
    private record Batch(long sequence, long[] pages) {}

    static Freed read(ReadView view) {
        Freed freed = new Freed();
        try (Cursor cursor = view.cursor(Layout.STATE, Layout.freed(0), Layout.afterFreed())) {
            for (boolean on = cursor.first(); on; on = cursor.next()) {
                LongBuffer stored = cursor.value().asLongBuffer();
                long[] pages = new long[stored.remaining()];
                stored.get(pages);
                freed.batches.add(new Batch(cursor.key().getLong(1), pages));
            }
        }
        return freed;
    }

    void add(WriteTxn txn, long sequence, long[] pages) {
        ByteBuffer stored = ByteBuffer.allocate(pages.length * Long.BYTES);
        stored.asLongBuffer().put(pages);
        txn.put(Layout.STATE, Layout.freed(sequence), stored.array());
        batches.add(new Batch(sequence, pages));
    }

    /** Deletes the pages that neither the state {@code oldest} nor any later state uses. */
    void remove(WriteTxn txn, long oldest) {
        for (Batch batch = batches.peek(); batch != null && batch.sequence <= oldest; batch = batches.peek()) {
            Arrays.stream(batch.pages).forEach(page -> txn.delete(Layout.PAGES, Pages.key(page)));
            txn.delete(Layout.STATE, Layout.freed(batch.sequence));
            batches.remove();
        }
    }

    boolean isEmpty() {
        return batches.isEmpty();
    }
}
