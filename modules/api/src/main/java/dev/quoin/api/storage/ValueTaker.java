package dev.quoin.api.storage;

import java.nio.ByteBuffer;

/** Receives the values from {@link Cursor#nextValues}. */
@FunctionalInterface
public interface ValueTaker {
    /**
     * Receives one value. The buffer refers to the engine's memory and is valid only during this call, so the
     * implementation must copy any bytes that it keeps. The implementation must not call any method of the view or of
     * the view's cursors.
     *
     * @param value the bytes from the buffer's position to its limit
     * @return true to receive the next value
     */
    boolean take(ByteBuffer value);
}
