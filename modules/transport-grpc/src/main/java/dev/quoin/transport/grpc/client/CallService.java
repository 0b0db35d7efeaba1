package dev.quoin.transport.grpc.client;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.support.ReconnectPauses;
import dev.quoin.api.support.ResponseMemory;
import dev.quoin.api.transport.TransportLimits;
import dev.quoin.net.protocol.HeldMemory;

/**
 * The state that all connections of a transport share.
 *
 * @param responses the budget for unread responses, which come from {@code chunks}
 * @param events the budget for unread messages on the heap: events, and the responses to writes
 * @param small the budget for unread responses that are too small for the other two
 * @param calls the budget for open calls and their headers
 * @param fewCalls the amount by which connections with few calls may exceed that budget
 */
record CallService(
        MethodTable methods,
        Authenticator authenticator,
        TransportLimits limits,
        ChunkPool chunks,
        ResponseMemory responses,
        ResponseMemory events,
        ResponseMemory small,
        RequestMemory requests,
        HeldMemory calls,
        HeldMemory fewCalls,
        ReconnectPauses pauses) {
    /** Read-ahead stops at 25% of a budget's limit. The ceiling is 3 times the limit. */
    private static final int READ_AHEAD_DIVISOR = 12;

    /** Returns true if memory is so plentiful that a long response may queue more than one chunk. Thread-safe. */
    boolean allowsReadAhead() {
        return !chunks.isLow()
                && responses.used() < responses.ceiling() / READ_AHEAD_DIVISOR
                && small.used() <= small.ceiling() / READ_AHEAD_DIVISOR;
    }
}
