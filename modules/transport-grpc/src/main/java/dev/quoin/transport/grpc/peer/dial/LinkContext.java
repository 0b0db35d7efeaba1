package dev.quoin.transport.grpc.peer.dial;

import dev.quoin.api.host.Clock;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.peer.PeerHandler;
import dev.quoin.transport.grpc.peer.stream.PeerMetrics;
import dev.quoin.transport.grpc.peer.stream.PeerSettings;
import dev.quoin.transport.grpc.peer.stream.ReverseConnections;
import java.net.URI;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.random.RandomGenerator;

/**
 * The state that all links of a transport share.
 *
 * @param ownUrls the peer URLs of this member
 * @param random the source of retry jitter; guarded by itself
 * @param handler receives inbound messages
 * @param hasInlet tests whether a member has an open message stream to this member
 */
public record LinkContext(
        PeerSettings settings,
        MemberIdentity identity,
        List<URI> ownUrls,
        Dialler dialler,
        ReverseConnections reverse,
        DialBack dialBack,
        Clock clock,
        RandomGenerator random,
        int maxMessageBytes,
        PeerHandler handler,
        LongPredicate hasInlet,
        PeerMetrics metrics) {
    /** Returns a random factor between 0.5 and 1. */
    public double jitter() {
        synchronized (random) {
            return (1 + random.nextDouble()) / 2;
        }
    }
}
