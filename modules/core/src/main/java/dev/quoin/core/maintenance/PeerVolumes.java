package dev.quoin.core.maintenance;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.peer.PeerDirectory;
import dev.quoin.core.peer.PeerHub;
import java.net.URI;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Asks the other members how much space their volumes have. Confined to the member's shared agent. */
final class PeerVolumes {
    private static final String METHOD = "volume-space";
    private static final long INTERVAL_NANOS = 200_000_000L;

    /** The state of a member's volumes. */
    enum Space {
        AMPLE,
        /** Not full yet, but likely to be full soon if writes continue. */
        LOW,
        FULL,
        UNREACHABLE,
        /** The first response is still outstanding. */
        UNKNOWN
    }

    private final MemberContext context;
    private final PeerHub peers;
    private final Set<Long> inFlight = new HashSet<>();
    private Map<Long, Space> reported = new HashMap<>();
    private long askedAt;

    /** Registers the RPC handler, which calls {@code own} on any thread. */
    PeerVolumes(MemberContext context, PeerHub peers, Supplier<Space> own) {
        this.context = context;
        this.peers = peers;
        this.askedAt = context.clock().nanoTime() - INTERVAL_NANOS;
        peers.respond(METHOD, (request, respond) -> respond.done(new byte[] {encode(own.get())}));
    }

    private static byte encode(Space space) {
        return switch (space) {
            case AMPLE -> 0;
            case FULL -> 2;
            default -> 1;
        };
    }

    private static Space decode(byte[] response) {
        return switch (response.length == 0 ? 1 : response[0]) {
            case 0 -> Space.AMPLE;
            case 2 -> Space.FULL;
            default -> Space.LOW;
        };
    }

    /** Returns a member's last response. */
    Space of(long member) {
        return reported.getOrDefault(member, Space.UNKNOWN);
    }

    /** Drops all responses, including those in flight, so that a later incident is not judged by them. */
    void forget() {
        reported = new HashMap<>();
    }

    /** Asks each member that has no request outstanding. */
    void ask() {
        long now = context.clock().nanoTime();
        if (now - askedAt < INTERVAL_NANOS) {
            return;
        }
        askedAt = now;
        new TreeMap<>(PeerDirectory.others(context.store(), context.id())).forEach((id, urls) -> {
            if (urls.isEmpty()) {
                reported.put(id, Space.UNREACHABLE);
            } else if (inFlight.add(id)) {
                ask(id, urls, reported);
            }
        });
    }

    private void ask(long member, List<URI> urls, Map<Long, Space> responses) {
        peers.call(urls.getFirst(), METHOD, new byte[0], new Completion<>() {
            @Override
            public void done(byte[] response) {
                report(decode(response));
            }

            @Override
            public void failed(ClusterException cause) {
                // etcd and earlier versions of Quoin do not know the RPC. They raise the alarm or exit by themselves.
                boolean unknown = cause.reason() == Reason.REJECTED || cause.reason() == Reason.UNSUPPORTED;
                if (unknown && peers.activeNanos(member) >= 0) {
                    report(Space.AMPLE);
                } else if (urls.size() > 1) {
                    ask(member, urls.subList(1, urls.size()), responses);
                } else {
                    report(Space.UNREACHABLE);
                }
            }

            private void report(Space space) {
                context.agent().schedule(0, () -> {
                    inFlight.remove(member);
                    responses.put(member, space);
                });
            }
        });
    }
}
