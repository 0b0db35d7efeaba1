package dev.quoin.core.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Receives a snapshot in one of the supported formats. Used by one thread. */
interface StateReceiver {
    /** Consumes the next bytes. */
    void take(ByteBuffer part) throws IOException;

    /** Returns the approximate size of the snapshot, or 0 if it is unknown. */
    default long totalBytes() {
        return 0;
    }

    /** Called after the last byte. Writes the remaining data to the new backend and syncs it. */
    void end() throws IOException;

    /** Abandons the snapshot. */
    void abort();
}
