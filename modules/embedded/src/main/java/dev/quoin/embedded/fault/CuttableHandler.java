package dev.quoin.embedded.fault;

import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerHandler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Drops incoming traffic from members that this member is partitioned from. */
record CuttableHandler(PeerHandler handler, Cuts cuts) implements PeerHandler {
    @Override
    public void received(long from, byte[] message) {
        if (!cuts.from(from)) {
            handler.received(from, message);
        }
    }

    @Override
    public byte[] greeting(long to, boolean dials) {
        return handler.greeting(to, dials);
    }

    @Override
    public Optional<String> greeted(long from, Handshake handshake, byte[] greeting) {
        return handler.greeted(from, handshake, greeting);
    }

    @Override
    public void unreachable(long memberId) {
        handler.unreachable(memberId);
    }

    @Override
    public void exited(long memberId) {
        if (!cuts.from(memberId)) {
            handler.exited(memberId);
        }
    }

    @Override
    public void removed() {
        if (!cuts.fromAll()) {
            handler.removed();
        }
    }

    @Override
    public SnapshotReceiver snapshot(long from, byte[] message) throws IOException {
        requireWhole(from);
        SnapshotReceiver receiver = handler.snapshot(from, message);
        return new SnapshotReceiver() {
            @Override
            public void part(ByteBuffer bytes) throws IOException {
                requireWhole(from);
                receiver.part(bytes);
            }

            @Override
            public void end() throws IOException {
                requireWhole(from);
                receiver.end();
            }

            @Override
            public void broken() {
                receiver.broken();
            }
        };
    }

    private void requireWhole(long from) throws IOException {
        if (cuts.from(from)) {
            throw new IOException("the link is cut");
        }
    }

    /**
     * Rejects an incoming call if this member is cut off from all other members. If this member is cut off from only
     * some members, this method cannot reject their calls, because it does not know who is calling. The caller's own
     * transport blocks those calls instead.
     */
    @Override
    public void called(String method, byte[] request, Completion<byte[]> answer) {
        if (cuts.fromAll()) {
            answer.failed(CuttablePeers.cut());
        } else {
            handler.called(method, request, answer);
        }
    }
}
