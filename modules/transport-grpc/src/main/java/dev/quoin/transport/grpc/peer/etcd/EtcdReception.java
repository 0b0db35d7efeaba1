package dev.quoin.transport.grpc.peer.etcd;

import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.peer.PeerHandler;
import dev.quoin.api.peer.PeerLanguage;
import dev.quoin.transport.grpc.peer.stream.PeerMetrics;
import dev.quoin.transport.grpc.peer.stream.SnapshotIntake;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which etcd members may talk to this member, and connects the admitted members to the handler. Refusals use
 * etcd's exact status codes and texts, because an etcd member recognizes certain refusals and shuts down when it
 * receives them. A repeated refusal is logged again only if its reason has changed. Thread-safe.
 */
public final class EtcdReception {
    private static final Logger LOG = LoggerFactory.getLogger(EtcdReception.class);
    private static final int MAX_REMEMBERED = 1024;

    private final PeerHandler handler;
    private final MemberIdentity identity;
    private final PeerMetrics metrics;
    private final SnapshotIntake intake;
    private final int maxMessageBytes;
    private final Members members;
    private final ConcurrentHashMap<Long, String> refused = new ConcurrentHashMap<>();

    /** This member's view of the cluster membership. */
    public interface Members {
        /**
         * Returns the member with this ID. If the member is unknown but advertises URLs, the transport starts dialing
         * it.
         */
        @Nullable
        EtcdPeer find(long id, List<URI> urls);

        /** Returns true if the member was removed from the cluster. */
        boolean isRemoved(long id);
    }

    /**
     * The reason for refusing a request.
     *
     * @param status the HTTP status
     * @param text etcd's error text
     */
    record Refusal(int status, String text) {
        static final Refusal VERSION = new Refusal(412, "incompatible version");
        static final Refusal CLUSTER = new Refusal(412, "cluster ID mismatch");
        static final Refusal TARGET = new Refusal(412, "to field mismatch");
        /** An etcd member that receives this refusal shuts down. */
        static final Refusal REMOVED_STREAM = new Refusal(410, "removed member");

        static final Refusal REMOVED = new Refusal(403, "cannot process message from removed member");
        static final Refusal UNKNOWN = new Refusal(404, "error sender not found");
        /**
         * The refusal for a Quoin member that still treats this member as etcd. The refused member then checks again
         * which protocol this member uses.
         */
        static final Refusal NO_ETCD = new Refusal(404, "this member is no etcd");
    }

    public EtcdReception(
            PeerHandler handler,
            MemberIdentity identity,
            PeerMetrics metrics,
            SnapshotIntake intake,
            int maxMessageBytes,
            Members members) {
        this.handler = handler;
        this.identity = identity;
        this.metrics = metrics;
        this.intake = intake;
        this.maxMessageBytes = maxMessageBytes;
        this.members = members;
    }

    MemberIdentity identity() {
        return identity;
    }

    int maxMessageBytes() {
        return maxMessageBytes;
    }

    /** Returns the reason for refusing any request with these headers, or null. */
    private @Nullable Refusal check(HttpHeaders headers) {
        if (headers.contains(EtcdGreeting.QUOIN)) {
            return Refusal.NO_ETCD;
        }
        if (!EtcdGreeting.isKnown(headers.get(EtcdGreeting.VERSION))) {
            return Refusal.VERSION;
        }
        return EtcdGreeting.id(headers.get(EtcdGreeting.CLUSTER)) == identity.clusterId() ? null : Refusal.CLUSTER;
    }

    private boolean isOther(long from) {
        return from != 0 && from != identity.memberId();
    }

    /** Returns the reason for refusing a message or snapshot, or null. */
    @Nullable
    Refusal checkMessage(HttpHeaders headers, String address) {
        long from = EtcdGreeting.id(headers.get(EtcdGreeting.FROM));
        Refusal why = check(headers);
        if (why == null && members.isRemoved(from)) {
            why = Refusal.REMOVED;
        }
        if (why == null && isOther(from)) {
            members.find(from, EtcdGreeting.urls(headers));
        }
        return logRefusal(from, headers, address, why);
    }

    /**
     * Opens a stream that an etcd member has dialed.
     *
     * @param opened receives the member that owns the stream
     * @return the reason for refusing the stream, or null
     */
    @Nullable
    Refusal stream(long from, HttpHeaders headers, String address, Consumer<EtcdPeer> opened) {
        Refusal why = check(headers);
        if (why == null && members.isRemoved(from)) {
            why = Refusal.REMOVED_STREAM;
        }
        if (why == null && EtcdGreeting.id(headers.get(EtcdGreeting.TO)) != identity.memberId()) {
            why = Refusal.TARGET;
        }
        EtcdPeer peer = why == null && isOther(from) ? members.find(from, EtcdGreeting.urls(headers)) : null;
        if (why == null && peer == null) {
            why = Refusal.UNKNOWN;
        }
        logRefusal(from, headers, address, why);
        if (peer != null) {
            opened.accept(peer);
        }
        return why;
    }

    private @Nullable Refusal logRefusal(long from, HttpHeaders headers, String address, @Nullable Refusal why) {
        if (why == null || why.equals(Refusal.NO_ETCD)) {
            refused.remove(from);
        } else if (refused.size() < MAX_REMEMBERED && !why.text.equals(refused.put(from, why.text))) {
            LOG.atWarn()
                    .addKeyValue("remote-peer-id", Long.toHexString(from))
                    .addKeyValue("remote-address", address)
                    .addKeyValue("remote-version", String.valueOf(headers.get(EtcdGreeting.VERSION)))
                    .addKeyValue("remote-cluster-id", String.valueOf(headers.get(EtcdGreeting.CLUSTER)))
                    .addKeyValue("error", why.text)
                    .log("refused an etcd member");
        }
        return why;
    }

    /** Delivers a message that arrived in its own request. */
    void received(HttpHeaders headers, byte[] message) {
        long from = EtcdGreeting.id(headers.get(EtcdGreeting.FROM));
        metrics.received(from).add(message.length);
        handler.received(from, PeerLanguage.ETCD, message);
    }

    /**
     * Starts receiving a snapshot.
     *
     * @throws IOException if too many snapshots are being received
     */
    SnapshotIntake.Transfer snapshot(HttpHeaders headers, Channel stream, SnapshotIntake.Ending ending)
            throws IOException {
        long from = EtcdGreeting.id(headers.get(EtcdGreeting.FROM));
        return intake.begin(stream, message -> handler.snapshot(from, PeerLanguage.ETCD, message), ending);
    }
}
