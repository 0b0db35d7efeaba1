package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.api.peer.PeerTransport.Lane;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Transfers leadership by asking another member to claim the next term. Leadership does not change until that member
 * has made its claim. Runs on the engine thread.
 */
final class LeaderTransfer {
    /** The type code of a transfer request. */
    private static final byte CLAIM = 1;

    private static final int LENGTH = 1 + Long.BYTES;

    private final PeerTransport peers;
    private final long timeoutNanos;
    private @Nullable Completion<Void> pending;
    private long to;
    private long deadline;

    LeaderTransfer(PeerTransport peers, long timeoutNanos) {
        this.peers = peers;
        this.timeoutNanos = timeoutNanos;
    }

    void begin(long member, Leadership leadership, Completion<Void> done, long now) {
        if (!leadership.isOwn()) {
            done.failed(new ClusterException(Reason.LEADER_CHANGED, "this member is not the leader"));
        } else if (!leadership.membership().voters().contains(member)) {
            done.failed(new ClusterException(
                    Reason.BAD_TRANSFEREE, "member " + Long.toHexString(member) + " is not a voter"));
        } else {
            end(Reason.BAD_TRANSFEREE);
            pending = done;
            to = member;
            deadline = now + timeoutNanos;
            poll(leadership, now);
        }
    }

    /**
     * Resends the transfer request, because a request can be lost. Stops when the target is the leader or the transfer
     * times out.
     */
    @SuppressWarnings("NullAway") // A completion of nothing takes null.
    void poll(Leadership leadership, long now) {
        Completion<Void> done = pending;
        if (done == null) {
            return;
        }
        if (leadership.leader() == to) {
            pending = null;
            done.done(null);
        } else if (!leadership.isOwn() || now - deadline > 0) {
            end(Reason.BAD_TRANSFEREE);
        } else {
            request(to, leadership.term());
        }
    }

    /** Asks a member to claim the term after the given one. The request can be lost. */
    void request(long member, long term) {
        byte[] message = ByteBuffer.allocate(LENGTH).put(CLAIM).putLong(term).array();
        peers.send(member, Lane.URGENT, List.of(message));
    }

    /** Returns the term of a transfer request, or -1 for any other message. */
    static long termOf(byte[] message) {
        return message.length == LENGTH && message[0] == CLAIM
                ? ByteBuffer.wrap(message).getLong(1)
                : -1;
    }

    void stop() {
        end(Reason.STOPPED);
    }

    private void end(Reason reason) {
        Completion<Void> done = pending;
        pending = null;
        if (done != null) {
            done.failed(
                    new ClusterException(reason, "member " + Long.toHexString(to) + " did not take over leadership"));
        }
    }
}
