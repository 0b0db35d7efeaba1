package dev.quoin.core.watch;

import dev.quoin.api.transport.Call;

/**
 * Classifies the token of a watch stream. The token is a header, so a client can replace it only by opening another
 * stream. Must not block.
 */
@FunctionalInterface
public interface StreamTokens {
    /** The state of a stream's token. */
    enum State {
        /** The token is valid, and the stream is to be reopened after it has become stale. */
        REPLACEABLE,
        /** The token has expired or has been revoked. */
        STALE,
        /** The stream needs no token, or its client would reopen it with the same one. */
        FIXED
    }

    State stateOf(Call call);
}
