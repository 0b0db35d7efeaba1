package dev.quoin.control.repair;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerHandler;
import dev.quoin.core.peer.MembersRpc;
import java.io.IOException;
import java.util.function.BooleanSupplier;

/**
 * Serves the peer port of a process that waits to found a cluster. It tells the other initial members that it has no
 * data, by responding with an empty member list and the cluster ID 0. It takes no part in consensus.
 */
final class EmptyMember implements PeerHandler {
    private final BooleanSupplier mayFound;

    /**
     * Creates the handler.
     *
     * @param mayFound returns false once the process knows that its cluster exists; called on any thread
     */
    EmptyMember(BooleanSupplier mayFound) {
        this.mayFound = mayFound;
    }

    @Override
    public void called(String method, byte[] request, Completion<byte[]> answer) {
        if (method.equals(MembersRpc.METHOD) && mayFound.getAsBoolean()) {
            answer.done(new byte[0]);
        } else {
            answer.failed(new ClusterException(ClusterException.Reason.STOPPED, "the member is starting"));
        }
    }

    @Override
    public SnapshotReceiver snapshot(long from, byte[] message) throws IOException {
        throw new IOException("the member is starting");
    }

    @Override
    public void received(long from, byte[] message) {
        // The process has no member ID yet, so no message is meant for it.
    }

    @Override
    public void unreachable(long memberId) {
        // The process sends no messages.
    }

    @Override
    public void removed() {
        // The process has no member ID that could be removed.
    }
}
