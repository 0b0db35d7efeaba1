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
     * Returns the trace context, which lets other members attribute a request to this call. It travels with the request
     * through the log, is at most {@link Tracing#MAX_MARK_BYTES} long, and contains the time of this call. The array
     * must not be modified.
     */
    byte[] mark();

    /**
     * Records the end of the call.
     *
     * @param text the error message; empty for {@link StatusCode#OK}
     */
    void end(StatusCode code, String text);
}
