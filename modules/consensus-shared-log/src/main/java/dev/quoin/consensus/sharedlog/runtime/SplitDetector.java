package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.peer.PeerTransport;
import dev.quoin.api.peer.PeerTransport.Lane;
import dev.quoin.consensus.sharedlog.order.Memberships;
import dev.quoin.consensus.sharedlog.order.Progress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Compares positions and checksums with the peers, to notice two logs that have one identity. It ends a split that the
 * log service has failed to prevent; no invariant depends on it. Runs on the engine thread.
 *
 * <p>Of two members on different logs, one is not ahead of the other. It finds another record at the reported position,
 * or no record after it has read to the end. Its own reports tell the other member.
 */
final class SplitDetector {
    private static final byte REPORT = 2;
    private static final int LENGTH = 2 + Long.BYTES + Integer.BYTES;

    private final long self;
    private final PeerTransport transport;
    private final EngineOptions options;
    private final LogFeeder feeder;
    private final Consumer<Runnable> onceRead;

    /** The peers that have recently reported that they follow a log. */
    private final Map<Long, Peer> peers = new TreeMap<>();

    private long sentAt;
    private volatile String obstacle = "";

    private static final class Peer {
        long heardAt;

        /** The reported position that has not been compared yet, or 0. */
        long position;

        int sum;
        long waitsSince;
        boolean differs;
        boolean objects;
    }

    /** @param onceRead runs a task after a read barrier, unless that fails */
    SplitDetector(
            long self, PeerTransport transport, EngineOptions options, LogFeeder feeder, Consumer<Runnable> onceRead) {
        this.self = self;
        this.transport = transport;
        this.options = options;
        this.feeder = feeder;
        this.onceRead = onceRead;
    }

    static boolean isReport(byte[] message) {
        return message.length == LENGTH && message[0] == REPORT;
    }

    /** Returns the reason why this member must not serve, or an empty string. Thread-safe. */
    String obstacle() {
        return obstacle;
    }

    void received(long from, byte[] report, long now) {
        Peer peer = peers.computeIfAbsent(from, id -> new Peer());
        ByteBuffer in = ByteBuffer.wrap(report).position(1);
        peer.heardAt = now;
        peer.objects = in.get() != 0;
        if (peer.position == 0) {
            peer.position = in.getLong();
            peer.sum = in.getInt();
            peer.waitsSince = now;
        }
    }

    /** @param follows true if this member is bound to its log and can read it. Only such members take part */
    void tick(long now, boolean follows) {
        Progress own = feeder.progress();
        peers.entrySet()
                .removeIf(each -> now - each.getValue().heardAt > options.outageNanos()
                        || !Memberships.include(own.membership(), each.getKey()));
        if (follows) {
            peers.values().forEach(peer -> compare(peer, own, now));
            if (sentAt == 0 || now - sentAt >= options.electionNanos()) {
                sentAt = now;
                Memberships.all(own.membership()).stream()
                        .filter(id -> id != self)
                        .forEach(id -> send(id, own));
            }
        }
        List<Long> apart = peers.entrySet().stream()
                .filter(each -> each.getValue().differs || each.getValue().objects)
                .map(Map.Entry::getKey)
                .toList();
        boolean mayServe = apart.isEmpty()
                || Memberships.isMajority(
                        own.membership(), id -> id == self || (peers.containsKey(id) && !apart.contains(id)));
        obstacle = mayServe
                ? ""
                : "the shared log differs from that of member "
                        + apart.stream().map(Long::toHexString).collect(Collectors.joining(", "))
                        + ": stop the second primary or copy of the log";
    }

    private void compare(Peer peer, Progress own, long now) {
        long position = peer.position;
        if (position != 0 && position <= own.position()) {
            peer.differs = feeder.history().contradicts(position, peer.sum);
            peer.position = 0;
        } else if (position != 0 && now - peer.waitsSince > options.electionNanos()) {
            peer.waitsSince = now;
            onceRead.accept(() -> {
                if (peer.position == position && feeder.progress().position() < position) {
                    peer.differs = true;
                    peer.position = 0;
                }
            });
        }
    }

    private void send(long member, Progress own) {
        Peer peer = peers.get(member);
        byte[] report = new byte[LENGTH];
        ByteBuffer.wrap(report)
                .put(REPORT)
                .put((byte) (peer != null && peer.differs ? 1 : 0))
                .putLong(own.position())
                .putInt(own.sum());
        transport.send(member, Lane.URGENT, List.of(report));
    }
}
