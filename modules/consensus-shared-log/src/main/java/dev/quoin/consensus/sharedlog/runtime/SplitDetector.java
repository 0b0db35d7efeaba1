package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.consensus.Membership;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.api.peer.PeerTransport.Lane;
import dev.quoin.consensus.sharedlog.order.Memberships;
import dev.quoin.consensus.sharedlog.order.Progress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares positions and checksums with the peers, to notice two logs that have one identity. It ends a split that the
 * log service has failed to prevent; no invariant depends on it. Runs on the engine thread.
 *
 * <p>Of two members on different logs, one is not ahead of the other. It finds another record at the reported position,
 * or no record after it has read to the end. Its own reports tell the other member.
 *
 * <p>A member whose log has lost its entries objects to all peers, because those that never read these entries cannot
 * notice the loss. A starting member asks its peers first, so that it does not serve before their objections arrive.
 */
final class SplitDetector {
    private static final byte REPORT = 2;
    private static final byte QUERY = 3;
    private static final int LENGTH = 2 + Long.BYTES + Integer.BYTES;

    private final long self;
    private final PeerTransport transport;
    private final EngineOptions options;
    private final LogFeeder feeder;
    private final Consumer<Runnable> onceRead;

    /** The peers that have recently reported that they follow a log, or that it has lost records. */
    private final Map<Long, Peer> peers = new TreeMap<>();

    private Role role = Role.SILENT;
    private boolean isCaughtUp;
    private long caughtUpAt;
    private boolean hasConsultedPeers;
    private long sentAt;
    private volatile String obstacle = "";

    /** Determines the content of this member's reports. */
    private enum Role {
        /** The member is not bound to its log or cannot read it, and sends no reports. */
        SILENT,
        /** The member reports its position. */
        FOLLOWING,
        /** The member's log has lost entries of its state. It objects, and reports position 0. */
        WITNESS
    }

    private static final class Peer {
        long heardAt;

        /** The reported position that has not been compared yet, or 0. */
        long position;

        int sum;
        long waitsSince;

        /** False until a report of this peer has been compared. A peer on another log does not know that it is. */
        boolean isCompared;

        boolean differs;
        boolean objects;
        boolean isWitness;

        void compared(boolean isDifferent) {
            differs = isDifferent;
            position = 0;
            isCompared = true;
        }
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

    static boolean isQuery(byte[] message) {
        return message.length == 1 && message[0] == QUERY;
    }

    /** Returns the reason why this member must not serve, or an empty string. Thread-safe. */
    String obstacle() {
        return obstacle;
    }

    /**
     * Returns true once this process has caught up, and has found a majority of the voters on its log. After
     * {@link #consultationNanos}, it is enough to have compared the peers that have reported.
     */
    boolean hasConsultedPeers() {
        return hasConsultedPeers;
    }

    /** Called when this process has applied the records that preceded its start. */
    void caughtUp(long now) {
        isCaughtUp = true;
        caughtUpAt = now;
        decide(now);
    }

    void received(long from, byte[] report, long now) {
        Peer peer = peers.computeIfAbsent(from, id -> new Peer());
        ByteBuffer in = ByteBuffer.wrap(report).position(1);
        peer.heardAt = now;
        peer.objects = in.get() != 0;
        long position = in.getLong();
        peer.isWitness = peer.objects && position == 0;
        if (peer.position == 0) {
            peer.position = position;
            peer.sum = in.getInt();
            // A starting member does not wait for its reader to reach the position.
            peer.waitsSince = hasConsultedPeers ? now : now - options.electionNanos();
            peer.isCompared |= position == 0;
        }
        decide(now);
    }

    /** @param follows true if this member is bound to its log and can read it */
    void tick(long now, boolean follows) {
        Role before = role;
        role = feeder.hasOwnLogLostRecords() ? Role.WITNESS : follows ? Role.FOLLOWING : Role.SILENT;
        Progress own = feeder.progress();
        if (role == Role.FOLLOWING) {
            peers.values().forEach(peer -> compare(peer, own, now));
        }
        if (role != before || now - sentAt >= options.electionNanos()) {
            sentAt = now;
            others(own).forEach(this::report);
        }
        if (!hasConsultedPeers && role != Role.WITNESS) {
            others(own)
                    .filter(id -> !peers.containsKey(id))
                    .forEach(id -> transport.send(id, Lane.URGENT, List.of(new byte[] {QUERY})));
        }
        decide(now);
    }

    private Stream<Long> others(Progress own) {
        return Memberships.all(own.membership()).stream().filter(id -> id != self);
    }

    private void decide(long now) {
        Membership members = feeder.progress().membership();
        peers.entrySet()
                .removeIf(each -> now - each.getValue().heardAt > options.outageNanos()
                        || !Memberships.include(members, each.getKey()));
        List<Long> apart = peersThat(peer -> peer.differs || peer.objects);
        boolean hasMajority =
                Memberships.isMajority(members, id -> id == self || (peers.containsKey(id) && !apart.contains(id)));
        if (isCaughtUp && !hasConsultedPeers) {
            List<Long> agreeing = peersThat(peer -> peer.isCompared && !peer.differs && !peer.objects);
            hasConsultedPeers = Memberships.isMajority(members, id -> id == self || agreeing.contains(id))
                    || (now - caughtUpAt >= consultationNanos()
                            && peersThat(peer -> !peer.isCompared).isEmpty());
        }
        List<Long> witnesses = peersThat(peer -> peer.isWitness);
        if (apart.isEmpty() || hasMajority) {
            obstacle = "";
        } else if (witnesses.isEmpty()) {
            obstacle = "the shared log differs from that of member " + names(apart)
                    + ": stop the second primary or copy of the log";
        } else {
            obstacle = "the shared log lacks records that member " + names(witnesses)
                    + " has applied: stop any second primary; if the log has lost them, run quoin recover-log";
        }
    }

    /**
     * Returns how long a starting member waits for missing reports. On a busy machine, connecting takes longer than an
     * election timeout. A connected peer is running, and may object as soon as it has dialed this member too.
     */
    private long consultationNanos() {
        boolean expectsReport =
                others(feeder.progress()).anyMatch(id -> !peers.containsKey(id) && transport.activeNanos(id) >= 0);
        return (expectsReport ? 2 : 1) * options.outageNanos();
    }

    private List<Long> peersThat(Predicate<Peer> condition) {
        return peers.entrySet().stream()
                .filter(each -> condition.test(each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static String names(List<Long> members) {
        return members.stream().map(Long::toHexString).collect(Collectors.joining(", "));
    }

    private void compare(Peer peer, Progress own, long now) {
        long position = peer.position;
        if (position != 0 && position <= own.position()) {
            peer.compared(feeder.history().contradicts(position, peer.sum));
        } else if (position != 0 && now - peer.waitsSince > options.electionNanos()) {
            peer.waitsSince = now;
            onceRead.accept(() -> {
                if (peer.position == position && feeder.progress().position() < position) {
                    peer.compared(true);
                }
            });
        }
    }

    /** Sends a report to a peer, unless this member has nothing to report. */
    void report(long member) {
        if (role == Role.SILENT) {
            return;
        }
        Peer peer = peers.get(member);
        Progress own = feeder.progress();
        boolean isWitness = role == Role.WITNESS;
        byte[] report = new byte[LENGTH];
        ByteBuffer.wrap(report)
                .put(REPORT)
                .put((byte) (isWitness || (peer != null && peer.differs) ? 1 : 0))
                .putLong(isWitness ? 0 : own.position())
                .putInt(isWitness ? 0 : own.sum());
        transport.send(member, Lane.URGENT, List.of(report));
    }
}
