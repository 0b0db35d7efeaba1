package dev.quoin.api.transport;

import java.nio.ByteBuffer;

/**
 * Receives the events of a streaming call.
 *
 * <p>Thread: the event loop that owns the call, one method at a time, and never from inside a method of {@link Call}.
 *
 * <p>Blocks: it must not.
 *
 * <p>Errors: a method that throws ends its own call with {@link StatusCode#INTERNAL}.
 */
public interface CallListener {
    /** Called when a requested message arrives. The buffer is valid only during this call. */
    void onMessage(ByteBuffer message);

    /**
     * Called when the client has finished sending. This event follows the last message, and is delivered even without a
     * call to {@link Call#request}.
     */
    default void onHalfClose() {}

    /** Called when {@link Call#isReady} becomes true again. */
    default void onReady() {}

    /**
     * Called if the call is cancelled, exceeds its deadline or loses its connection. Nothing is called or sent
     * afterwards.
     */
    default void onCancel() {}
}
