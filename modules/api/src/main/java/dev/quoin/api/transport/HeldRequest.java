package dev.quoin.api.transport;

import java.nio.ByteBuffer;

/**
 * A request message that stays in its transport's memory until the member can process it. See {@link Call#hold}.
 *
 * <p>Thread: any, one at a time.
 *
 * <p>Blocks: no.
 */
public interface HeldRequest {

    /** Returns the message. It stays valid until {@link #release}, even if the call or its connection ends earlier. */
    ByteBuffer message();

    /** Returns the memory to the transport. Must be called exactly once. */
    void release();
}
