package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerHandler;
import dev.quoin.consensus.sharedlog.recovery.MemberReport;
import dev.quoin.consensus.sharedlog.recovery.MoveRequest;
import java.io.IOException;

/**
 * Handles peer messages: snapshots, leadership transfers, position reports and log recovery. All other communication
 * uses the log.
 */
record Links(EngineThread engine) implements PeerHandler {
    @Override
    public void received(long from, byte[] message) {
        long term = LeaderTransfer.termOf(message);
        if (term >= 0) {
            engine.takeOver(term);
        } else if (SplitDetector.isReport(message)) {
            engine.reported(from, message);
        } else if (SplitDetector.isQuery(message)) {
            engine.queried(from);
        }
    }

    @Override
    public void unreachable(long memberId) {
        // Liveness is determined from the log.
    }

    @Override
    public void removed() {
        // The removal is also in the log, and the transport notifies the node.
    }

    @Override
    public SnapshotReceiver snapshot(long from, byte[] message) throws IOException {
        return engine.feeder.transfer().receive(message);
    }

    @Override
    public void called(String method, byte[] request, Completion<byte[]> response) {
        if (method.equals(MemberReport.RPC)
                || method.equals(MoveRequest.RPC)
                || method.equals(MoveRequest.UNBIND_RPC)) {
            engine.feeder.recover(method, request, response);
        } else {
            response.failed(new ClusterException(Reason.UNSUPPORTED, "unknown question " + method));
        }
    }
}
