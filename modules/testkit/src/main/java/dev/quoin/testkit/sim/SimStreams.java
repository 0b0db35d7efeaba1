package dev.quoin.testkit.sim;

import dev.quoin.api.peer.PeerHandler;
import dev.quoin.api.peer.PeerHandler.Handshake;
import dev.quoin.api.peer.PeerLanguage;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The message streams of one process. A handshake takes no time. As with a real transport, the newest stream from a
 * member replaces the previous one, and a copy of a member is reached over a reverse connection if its registered
 * address cannot be dialed.
 */
final class SimStreams {
    private final SimNetwork network;
    private final SimPeerTransport own;

    /** The process that last accepted a stream from this one, by member ID. */
    private final Map<Long, SimPeerTransport> outbound = new HashMap<>();

    /** The process whose stream this one last accepted, by member ID. */
    private final Map<Long, SimPeerTransport> inbound = new HashMap<>();

    SimStreams(SimNetwork network, SimPeerTransport own) {
        this.network = network;
        this.own = own;
    }

    /** Returns the process that receives the messages for a member, after a handshake if one is needed. */
    @Nullable
    SimPeerTransport open(long memberId) {
        SimPeerTransport registered = network.member(memberId);
        if (registered != null && open(registered, true)) {
            return registered;
        }
        SimPeerTransport caller = inbound.get(memberId);
        return caller != null && caller.isCopy() && open(caller, false) ? caller : null;
    }

    /** Returns true if a stream to the member is open, or could be opened for the first time. */
    boolean isConnected(long memberId) {
        SimPeerTransport other = outbound.getOrDefault(memberId, network.member(memberId));
        return other != null && own.reaches(other);
    }

    private boolean open(SimPeerTransport other, boolean dials) {
        if (!own.reaches(other)) {
            return false;
        }
        boolean isOpen = outbound.get(other.memberId()) == other && other.streams.inbound.get(own.memberId()) == own;
        if (isOpen || exchangeGreetings(other, dials)) {
            outbound.put(other.memberId(), other);
            other.streams.inbound.put(own.memberId(), own);
            return true;
        }
        return false;
    }

    private boolean exchangeGreetings(SimPeerTransport other, boolean dials) {
        PeerHandler caller = own.handler();
        PeerHandler callee = other.handler();
        long from = own.memberId();
        long to = other.memberId();
        if (caller == null
                || callee == null
                || other.hasRemoved(from)
                || network.language(from, to) == PeerLanguage.ETCD) {
            return true;
        }
        boolean accepted = callee.greeted(from, Handshake.INBOUND, caller.greeting(to, dials))
                .isEmpty();
        Handshake opened = dials ? Handshake.OUTBOUND : Handshake.REVERSE;
        Handshake response = accepted ? opened : Handshake.REFUSED;
        return caller.greeted(to, response, callee.greeting(from, false)).isEmpty() && accepted;
    }
}
