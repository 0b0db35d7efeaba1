package dev.quoin.backend.support.layered;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.Table;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A read view of the engine. It follows the storage contract, except that the layer above checks for use after close.
 */
public interface BaseView {
    /** Returns the value of a key, or null. */
    @Nullable
    ByteBuffer get(Table table, byte[] key);

    /** Opens a cursor, which need not be closed once the view is closed. */
    Cursor cursor(Table table, byte @Nullable [] from, byte @Nullable [] to);

    /** Closes the view. Called exactly once. */
    void close();
}
