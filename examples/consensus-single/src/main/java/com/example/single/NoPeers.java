package com.example.single;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerHandler;
import java.io.IOException;

/** Refuses other members. An engine that replicates its log receives their messages and snapshots here. */
final class NoPeers implements PeerHandler {
    private static final String REFUSAL = "this cluster has only one member";

    @Override
    public void received(long from, byte[] message) {}

    @Override
    public void unreachable(long memberId) {}

    @Override
    public void removed() {}

    @Override
    public SnapshotReceiver snapshot(long from, byte[] message) throws IOException {
        throw new IOException(REFUSAL);
    }

    @Override
    public void called(String method, byte[] request, Completion<byte[]> answer) {
        answer.failed(new ClusterException(ClusterException.Reason.UNSUPPORTED, REFUSAL));
    }
}
