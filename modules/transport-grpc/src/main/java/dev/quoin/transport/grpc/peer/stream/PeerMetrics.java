package dev.quoin.transport.grpc.peer.stream;

import dev.quoin.api.host.Label;
import dev.quoin.api.host.Meters;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

/** The peer traffic metrics, under etcd's names. Thread-safe. */
public final class PeerMetrics {
    private final Meters meters;
    private final Label local;
    private final Map<Long, LongAdder> received = new ConcurrentHashMap<>();

    public PeerMetrics(Meters meters, long ownId) {
        this.meters = meters;
        this.local = new Label("Local", Long.toHexString(ownId));
    }

    /**
     * The metrics of outbound traffic to one member.
     *
     * @param bytes the message bytes sent
     * @param failures the messages dropped, or lost with a connection
     * @param losses the connections lost
     * @param roundTrips the ping round-trip times
     */
    public record Outbound(LongAdder bytes, LongAdder failures, LongAdder losses, Meters.Histogram roundTrips) {}

    /**
     * Registers the metrics of outbound traffic to a member.
     *
     * @param known whether it is still a member
     * @param active whether it is reachable
     */
    public Outbound outbound(long member, BooleanSupplier known, BooleanSupplier active) {
        Label to = new Label("To", Long.toHexString(member));
        Label remote = new Label("Remote", Long.toHexString(member));
        LongAdder bytes = new LongAdder();
        LongAdder failures = new LongAdder();
        LongAdder losses = new LongAdder();
        meters.counter(
                "etcd_network_peer_sent_bytes_total", "The total number of bytes sent to peers.", bytes::sum, to);
        meters.counter(
                "etcd_network_peer_sent_failures_total",
                "The total number of send failures from peers.",
                failures::sum,
                to);
        meters.counter(
                "etcd_network_disconnected_peers_total",
                "The total number of disconnected peers.",
                losses::sum,
                local,
                remote);
        gauge("etcd_network_known_peers", "The current number of known peers.", known, remote);
        gauge("etcd_network_active_peers", "The current number of active peer connections.", active, remote);
        return new Outbound(
                bytes,
                failures,
                losses,
                meters.histogram(
                        "etcd_network_peer_round_trip_time_seconds",
                        "Round-Trip-Time histogram between peers",
                        Meters.exponential(0.0001, 2, 16),
                        to));
    }

    private void gauge(String name, String help, BooleanSupplier yes, Label remote) {
        meters.gauge(name, help, () -> yes.getAsBoolean() ? 1 : 0, local, remote);
    }

    /** Returns the counter of bytes received from a member. */
    public LongAdder received(long member) {
        return received.computeIfAbsent(member, id -> {
            LongAdder bytes = new LongAdder();
            meters.counter(
                    "etcd_network_peer_received_bytes_total",
                    "The total number of bytes received from peers.",
                    bytes::sum,
                    new Label("From", Long.toHexString(id)));
            return bytes;
        });
    }
}
