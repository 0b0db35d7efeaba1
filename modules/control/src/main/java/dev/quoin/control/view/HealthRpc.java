package dev.quoin.control.view;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.core.peer.PeerHub;
import dev.quoin.core.peer.PeerPoller;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Exchanges {@link Health} reports. The response to {@code leader-priority} has one byte each for the priority, the
 * space and the stall. Earlier releases send and read only the first byte, and use {@code volume-space} for the second.
 * Thread-safe.
 */
final class HealthRpc {
    private static final String PRIORITY = "leader-priority";
    private static final String SPACE = "volume-space";
    /** The states in the order of their codes, which are part of the wire format. */
    private static final List<Space> CODES = List.of(Space.AMPLE, Space.LOW, Space.FULL);

    private HealthRpc() {}

    /** Registers the handlers, which call {@code own} on any thread. */
    static void respond(PeerHub peers, Supplier<Health> own) {
        peers.respond(
                SPACE,
                (request, respond) -> respond.done(new byte[] {encode(own.get().space())}));
        peers.respond(PRIORITY, (request, respond) -> {
            Health health = own.get();
            respond.done(
                    new byte[] {(byte) health.priority(), encode(health.space()), (byte) (health.stalled() ? 1 : 0)});
        });
    }

    /** Asks a member, and calls {@code done} once, on any thread. */
    static void ask(PeerTransport peers, long id, List<URI> urls, Consumer<Health> done) {
        // A member without these RPCs raises the alarm or exits by itself when it is full.
        byte[] healthy = {ClusterOptions.MAX_PRIORITY, encode(Space.AMPLE), 0};
        poller(peers, id, PRIORITY, healthy).ask(urls, response -> {
            byte[] fields = response.orElse(null);
            if (fields == null) {
                done.accept(Health.UNREACHABLE);
            } else if (fields.length >= healthy.length) {
                done.accept(new Health(decode(fields[1]), fields[2] != 0, fields[0]));
            } else {
                poller(peers, id, SPACE, new byte[] {encode(Space.AMPLE)}).ask(urls, second -> {
                    Space space = second.map(code -> decode(code[0])).orElse(Space.UNREACHABLE);
                    // An earlier release does not say why it is unfit, so even a full member may be stalled.
                    done.accept(new Health(space, fields[0] < 0, fields[0]));
                });
            }
        });
    }

    private static PeerPoller<byte[]> poller(PeerTransport peers, long id, String method, byte[] ifUnsupported) {
        return new PeerPoller<>(
                peers, method, response -> Optional.of(response).filter(bytes -> bytes.length > 0), cause -> {
                    boolean isUnsupported = cause.reason() == ClusterException.Reason.REJECTED
                            || cause.reason() == ClusterException.Reason.UNSUPPORTED;
                    return isUnsupported && peers.activeNanos(id) >= 0 ? Optional.of(ifUnsupported) : Optional.empty();
                });
    }

    private static byte encode(Space space) {
        return (byte) CODES.indexOf(space);
    }

    private static Space decode(byte code) {
        return code >= 0 && code < CODES.size() ? CODES.get(code) : Space.LOW;
    }
}
