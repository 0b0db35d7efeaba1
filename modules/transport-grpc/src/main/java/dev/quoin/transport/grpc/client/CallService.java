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
        ReconnectPauses pauses) {}
