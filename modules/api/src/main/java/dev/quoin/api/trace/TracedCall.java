package dev.quoin.api.trace;

import dev.quoin.api.transport.StatusCode;

/**
 * A call that is being traced.
 *
 * <p>Thread: one at a time.
 *
 * <p>Blocks: no.
 */
public interface TracedCall {
    /**
     * Returns the mark, which is the call's encoded trace context. The mark travels with the request through the log,
     * so that other members can attribute their spans to this call. The mark contains its own creation time, and is at
     * most {@link Tracing#MAX_MARK_BYTES} bytes long. The array must not be modified.
     */
    byte[] mark();

    /**
     * Records the end of the call.
     *
     * @param text the error message; empty for {@link StatusCode#OK}
     */
    void end(StatusCode code, String text);
}
