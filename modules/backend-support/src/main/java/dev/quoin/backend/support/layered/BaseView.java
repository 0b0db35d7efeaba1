package dev.quoin.backend.support.layered;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.Table;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A read view of the engine. It follows the storage contract, except that it need not detect use after close, because
 * the layer above does that.
 */
public interface BaseView {
    /** Returns the value of a key, or null. */
    @Nullable
    ByteBuffer get(Table table, byte[] key);

    /** Opens a cursor. A caller that closes this view does not also have to close the cursor. */
    Cursor cursor(Table table, byte @Nullable [] from, byte @Nullable [] to);

    /** Closes the view. Called exactly once. */
    void close();
}
