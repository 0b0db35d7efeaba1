package dev.quoin.core.propose;

import dev.quoin.api.consensus.Priority;
import dev.quoin.core.caller.Caller;
import dev.quoin.protocol.internal.InternalRaftRequest;
import java.nio.ByteBuffer;

/**
 * A request to append to the log.
 *
 * @param caller the user who made the request
 * @param operation the request's field number in {@code InternalRaftRequest}
 * @param request the encoded request in the buffer's remaining bytes; the position is never changed
 * @param priority decides whether it is accepted under overload
 */
public record Proposal(Caller caller, int operation, ByteBuffer request, Priority priority) {
    /** Creates a proposal with the default priority of its operation. */
    public static Proposal of(Caller caller, int operation, ByteBuffer request) {
        return new Proposal(caller, operation, request, priority(operation));
    }

    /** Creates a proposal that originates from this member and not from a client. */
    public static Proposal own(int operation, byte[] request) {
        return of(Caller.ANONYMOUS, operation, ByteBuffer.wrap(request));
    }

    /**
     * Returns the default priority. Operations that relieve overload are urgent: revocations, checkpoints and alarms.
     */
    static Priority priority(int operation) {
        return switch (operation) {
            case InternalRaftRequest.LEASE_REVOKE_FIELD_NUMBER,
                    InternalRaftRequest.LEASE_CHECKPOINT_FIELD_NUMBER,
                    InternalRaftRequest.ALARM_FIELD_NUMBER -> Priority.URGENT;
            default -> Priority.NORMAL;
        };
    }
}
