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
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The simulated peer transport of one member process. */
final class SimPeerTransport implements PeerTransport {
    final SimStreams streams;
    private final SimNetwork network;
    private final long ownId;

    /** The process's place in the network. It is the member ID, unless the process is a copy. */
    private final long address;

    private final Map<Path, Long> lastArrival = new HashMap<>();
    private final Set<Long> dialled = new TreeSet<>();
    private final Set<Long> removed = new HashSet<>();
    private @Nullable PeerHandler handler;
    private boolean dead;
    private boolean processEnded;

    private record Path(long to, Lane lane) {}

    SimPeerTransport(SimNetwork network, long ownId, long address) {
        this.network = network;
        this.ownId = ownId;
        this.address = address;
        this.streams = new SimStreams(network, this);
    }

    @Override
    public void start(PeerHandler newHandler) {
        handler = newHandler;
        network.redial();
    }

    void dial() {
        if (handler != null) {
            dialled.forEach(streams::open);
        }
    }

    @Override
    public void setPeer(long memberId, List<URI> urls) {
        removed.remove(memberId);
        dialled.add(memberId);
        dial();
    }

    @Override
    public void removePeer(long memberId) {
        // The peer must not learn of its removal while the calling task still waits for a disk.
        network.simulation().afterWaits(() -> {
            removed.add(memberId);
            dialled.remove(memberId);
        });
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
        return streams.isConnected(memberId) ? Long.MAX_VALUE : -1;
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
        SimPeerTransport connected = streams.open(to);
        network.simulation().after(Duration.ofNanos(arrival - now + network.nextStraggle()), () -> {
            PeerHandler receiver = connected != null && reaches(connected) ? connected.handler : null;
            // A connection does not outlive the process at either end.
            if (connected == null || receiver == null) {
                return;
            }
            if (connected.hasRemoved(ownId)) {
                tellRemoved();
            } else {
                // A real member advertises its URLs when it dials.
                connected.dialled.add(ownId);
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

    long memberId() {
        return ownId;
    }

    boolean isCopy() {
        return address != ownId;
    }

    @Nullable
    PeerHandler handler() {
        return handler;
    }

    boolean hasRemoved(long memberId) {
        return removed.contains(memberId);
    }

    /** Returns true if both processes run, and the link to the other one is not cut. */
    boolean reaches(SimPeerTransport other) {
        return !dead && other.handler != null && !network.isCut(address, other.address);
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
        return other != null && reaches(other) ? other.handler : null;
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
        return !dead && !network.isCut(other, address);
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
