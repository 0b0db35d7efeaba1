package dev.quoin.testkit.sim;

import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerHandler;
import dev.quoin.api.peer.PeerLanguage;
import dev.quoin.api.peer.PeerRequest;
import dev.quoin.api.peer.PeerResponse;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.api.transport.Pages;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The simulated peer transport of one member process. */
final class SimPeerTransport implements PeerTransport {
    private final SimNetwork network;
    private final long ownId;
    private final Map<Path, Long> lastArrival = new HashMap<>();
    private final Set<Long> dialled = new HashSet<>();
    private final Set<Long> removed = new HashSet<>();
    private @Nullable PeerHandler handler;
    private boolean dead;
    private boolean processEnded;

    private record Path(long to, Lane lane) {}

    SimPeerTransport(SimNetwork network, long ownId) {
        this.network = network;
        this.ownId = ownId;
    }

    @Override
    public void start(PeerHandler newHandler) {
        handler = newHandler;
    }

    @Override
    public void setPeer(long memberId, List<URI> urls) {
        removed.remove(memberId);
        dialled.add(memberId);
    }

    @Override
    public void removePeer(long memberId) {
        removed.add(memberId);
        dialled.remove(memberId);
    }

    @Override
    public PeerLanguage language(long memberId) {
        return network.language(ownId, memberId);
    }

    @Override
    public boolean send(long memberId, Lane lane, List<byte[]> message) {
        return send(memberId, lane, PeerLanguage.OWN, message);
    }

    @Override
    public boolean send(long memberId, Lane lane, PeerLanguage language, List<byte[]> message) {
        if (dead
                || removed.contains(memberId)
                || network.isDialledOnly() && !dialled.contains(memberId)
                || language != language(memberId)) {
            return false;
        }
        byte[] bytes = join(message);
        if (!network.losesNext()) {
            deliverLater(memberId, lane, language, bytes);
        }
        // Duplicate messages only in Quoin's own protocol, because an etcd member cannot detect a duplicated proposal.
        if (language == PeerLanguage.OWN && network.duplicatesNext()) {
            deliverLater(memberId, lane, language, bytes.clone());
        }
        return true;
    }

    /** Reports a reachable member as connected since the start of the simulation. */
    @Override
    public long activeNanos(long memberId) {
        return receiver(memberId) == null ? -1 : Long.MAX_VALUE;
    }

    private void deliverLater(long to, Lane lane, PeerLanguage language, byte[] bytes) {
        if (network.ordersByDeparture() && network.simulation().isTaskAhead()) {
            network.simulation().after(Duration.ZERO, () -> deliverLater(to, lane, language, bytes));
            return;
        }
        long now = network.simulation().now();
        long arrival = now + network.nextDelay();
        if (!network.reorders()) {
            arrival = Math.max(arrival, lastArrival.getOrDefault(new Path(to, lane), 0L) + 1);
            lastArrival.put(new Path(to, lane), arrival);
        }
        PeerHandler connected = receiver(to);
        network.simulation().after(Duration.ofNanos(arrival - now + network.nextStraggle()), () -> {
            PeerHandler receiver = receiver(to);
            // A connection does not outlive the process at either end.
            if (receiver == null || receiver != connected) {
                return;
            }
            if (hasForgotten(to)) {
                tellRemoved();
            } else {
                introduce(to);
                handOver(receiver, language, bytes);
            }
        });
    }

    /**
     * Passes a message to the receiver, and then overwrites the message's buffer, as a real transport may. Overwriting
     * exposes any handler that keeps a reference to the buffer.
     */
    private void handOver(PeerHandler receiver, PeerLanguage language, byte[] bytes) {
        if (language == PeerLanguage.OWN) {
            byte[] lent = bytes.clone();
            receiver.received(ownId, ByteBuffer.wrap(lent));
            Arrays.fill(lent, (byte) 0);
        } else {
            receiver.received(ownId, language, bytes);
        }
    }

    /** Makes this member's URLs known to the peer. A real member advertises its URLs when it dials. */
    private void introduce(long to) {
        SimPeerTransport other = network.member(to);
        if (other != null) {
            other.dialled.add(ownId);
        }
    }

    private boolean hasForgotten(long to) {
        SimPeerTransport other = network.member(to);
        return other != null && other.removed.contains(ownId);
    }

    void tellExited(long memberId) {
        PeerHandler own = handler;
        if (own != null) {
            own.exited(memberId);
        }
    }

    private void tellRemoved() {
        PeerHandler own = handler;
        if (own != null) {
            own.removed();
        }
    }

    /** Returns the peer's handler, or null if the peer is currently unreachable. */
    @Nullable
    PeerHandler receiver(long to) {
        SimPeerTransport other = network.member(to);
        return dead || other == null || network.isCut(ownId, to) ? null : other.handler;
    }

    @Override
    public void sendSnapshot(long memberId, byte[] message, ReadableByteChannel source, Completion<Void> done) {
        sendSnapshot(memberId, PeerLanguage.OWN, message, source, done);
    }

    @Override
    public void sendSnapshot(
            long memberId, PeerLanguage language, byte[] message, ReadableByteChannel source, Completion<Void> done) {
        new SimSnapshotStream(network, this, memberId, source, done).begin(ownId, language, message);
    }

    @Override
    public void call(URI peer, String method, byte[] request, Completion<byte[]> done) {
        new SimPeerRpc(network, this, peer, done).ask(method, request);
    }

    @Override
    public void request(URI peer, PeerRequest request, Completion<PeerResponse> done) {
        Pages pages = network.pagesAt(peer);
        if (pages == null) {
            PeerTransport.super.request(peer, request, done);
        } else {
            new SimHttpRequest(network, request, done).ask(pages);
        }
    }

    @Override
    public void close() {
        die();
    }

    boolean isHandledBy(@Nullable PeerHandler candidate) {
        return candidate != null && handler == candidate;
    }

    /** Disconnects the transport without any callbacks, because its process has exited. */
    void endProcess() {
        processEnded = true;
        die();
    }

    boolean hasEnded() {
        return dead;
    }

    boolean isReachedFrom(long other) {
        return !dead && !network.isCut(other, ownId);
    }

    boolean hasProcessEnded() {
        return processEnded;
    }

    private void die() {
        dead = true;
        handler = null;
    }

    private static byte[] join(List<byte[]> parts) {
        ByteBuffer joined =
                ByteBuffer.allocate(parts.stream().mapToInt(part -> part.length).sum());
        parts.forEach(joined::put);
        return joined.array();
    }
}
