package dev.quoin.embedded.fault;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerHandler;
import dev.quoin.api.peer.PeerTransport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.channels.ReadableByteChannel;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A peer transport that simulates partitions. Connections stay open but carry nothing, as if a router dropped the
 * packets. To partition two members from each other, cut the link in each member's transport.
 *
 * <p>This class keeps the default {@link #startAgent}, so that pausing the member's host also pauses its engine.
 */
final class CuttablePeers implements PeerTransport {
    private final PeerTransport transport;
    private final Cuts cuts;
    private final Map<URI, Long> members = new ConcurrentHashMap<>();

    CuttablePeers(PeerTransport transport, Cuts cuts) {
        this.transport = transport;
        this.cuts = cuts;
    }

    @Override
    public void start(PeerHandler handler) {
        transport.start(new CuttableHandler(handler, cuts));
    }

    @Override
    public void setPeer(long memberId, List<URI> urls) {
        urls.forEach(url -> members.put(url, memberId));
        transport.setPeer(memberId, urls);
    }

    @Override
    public void removePeer(long memberId) {
        members.values().removeIf(id -> id == memberId);
        transport.removePeer(memberId);
    }

    @Override
    public boolean send(long memberId, Lane lane, List<byte[]> message) {
        return !cuts.from(memberId) && transport.send(memberId, lane, message);
    }

    @Override
    public long activeNanos(long memberId) {
        return cuts.from(memberId) ? -1 : transport.activeNanos(memberId);
    }

    @Override
    public void sendSnapshot(long memberId, byte[] message, ReadableByteChannel source, Completion<Void> done) {
        if (!cuts.from(memberId)) {
            transport.sendSnapshot(memberId, message, source, done);
            return;
        }
        try {
            source.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        done.failed(cut());
    }

    @Override
    public void call(URI peer, String method, byte[] request, Completion<byte[]> done) {
        Long member = members.get(peer);
        if (cuts.fromAll() || member != null && cuts.from(member)) {
            done.failed(cut());
        } else {
            transport.call(peer, method, request, done);
        }
    }

    static ClusterException cut() {
        return new ClusterException(Reason.IO, "the link is cut");
    }

    @Override
    public void close() {
        transport.close();
    }
}
