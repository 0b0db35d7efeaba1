package dev.quoin.api.peer;

import dev.quoin.api.transport.TransportException;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.ReadableByteChannel;
import java.util.List;

/**
 * Carries messages, snapshots and RPCs between members. Messages may be lost: the transport drops them rather than
 * wait, because the consensus engine retries. Messages to one member on one lane arrive in order, if at all.
 *
 * <p>A message to a member is sent only over a connection dialed to one of that member's own URLs. If a member of the
 * same cluster dials in and has been neither set nor removed here, the transport dials it back at its advertised URLs:
 * it may have joined while this member was down, and may even be the leader.
 *
 * <p>Thread: any thread may call any method.
 *
 * <p>Blocks: only {@link #start} and {@link #close} do.
 */
public interface PeerTransport extends AutoCloseable {
    /**
     * Listens on all URLs, and begins to dial and to deliver. Called once, by the consensus engine.
     *
     * @throws TransportException naming the URL that could not be bound; nothing stays bound then
     */
    void start(PeerHandler handler);

    /**
     * Adds a member or updates its URLs. May be called before {@link #start}. The transport retries dialing with
     * jittered, increasing backoff until it succeeds. If the URLs change, connections to the old ones are closed;
     * otherwise the call has no effect.
     */
    void setPeer(long memberId, List<URI> urls);

    /** Removes a member and closes its connections. If it dials again, it is notified of its removal. */
    void removePeer(long memberId);

    /**
     * Sends a message, or drops it if the lane is full or there is no connection. This is called for every entry, so
     * the transport SHOULD leave copying to its own threads.
     *
     * @param message the parts of the message; not copied, so the caller must not modify them afterwards
     * @return false if the message was certainly dropped
     */
    boolean send(long memberId, Lane lane, List<byte[]> message);

    /**
     * Returns a member's peer protocol, as far as it is known. It can change at any time, if the member restarts as a
     * different program.
     *
     * <p>Blocks: no. It is called before every message.
     */
    default PeerLanguage language(long memberId) {
        return PeerLanguage.OWN;
    }

    /**
     * Sends a message in the given peer protocol, or drops it as {@link #send(long, Lane, List)} does. It is also
     * dropped if the member now uses another protocol.
     */
    default boolean send(long memberId, Lane lane, PeerLanguage language, List<byte[]> message) {
        return language == PeerLanguage.OWN && send(memberId, lane, message);
    }

    /**
     * Returns how long a member has been continuously connected on all lanes, in nanoseconds; negative if it is not
     * connected.
     */
    long activeNanos(long memberId);

    /**
     * Sends a message and then a snapshot. The transport applies backpressure to the source, so that neither side
     * buffers much of the snapshot.
     *
     * @param source is read by a thread of the transport, which may block, and is always closed
     * @param done is called by a thread of the transport: with success once the receiver has accepted the snapshot,
     *     otherwise with {@code IO}; there is no timeout while the transfer makes progress
     */
    void sendSnapshot(long memberId, byte[] message, ReadableByteChannel source, Completion<Void> done);

    /**
     * Sends a message and then a snapshot in the given peer protocol; fails with {@code IO} if the member now uses
     * another one. Otherwise like {@link #sendSnapshot(long, byte[], ReadableByteChannel, Completion)}.
     */
    default void sendSnapshot(
            long memberId, PeerLanguage language, byte[] message, ReadableByteChannel source, Completion<Void> done) {
        if (language == PeerLanguage.OWN) {
            sendSnapshot(memberId, message, source, done);
            return;
        }
        try {
            source.close();
            done.failed(new ClusterException(ClusterException.Reason.IO, "the member uses a different peer protocol"));
        } catch (IOException e) {
            done.failed(new ClusterException(ClusterException.Reason.IO, String.valueOf(e.getMessage()), e));
        }
    }

    /**
     * Sends an HTTP request to an etcd member, as its peers would. Allowed without {@link #start}. A transport that
     * supports only its native protocol fails with {@code UNSUPPORTED}.
     *
     * @param peer the target URL, which need not be a member's URL yet
     * @param done is called by a thread of the transport: with the response, whatever its status, or as for
     *     {@link #call}
     */
    default void request(URI peer, PeerRequest request, Completion<PeerResponse> done) {
        done.failed(new ClusterException(
                ClusterException.Reason.UNSUPPORTED, "this transport does not support etcd's peer protocol"));
    }

    /**
     * Sends a peer RPC that has one response. Allowed without {@link #start}.
     *
     * @param peer the target URL, which need not be a member's URL yet
     * @param method the RPC name, matching {@code [a-z-]+}
     * @param request the request, no larger than the maximum message size
     * @param done is called by a thread of the transport: with the response, with {@code TIMEOUT} after the transport's
     *     timeout, with {@code IO} if the peer is unreachable, or with the reason and message of the peer's rejection
     */
    void call(URI peer, String method, byte[] request, Completion<byte[]> done);

    /**
     * Closes all connections and stops listening. Pending RPCs fail with {@code STOPPED}. Further calls have no effect.
     */
    @Override
    void close();

    /** A message class with its own stream, so that one class cannot delay another. */
    enum Lane {
        /** Small and urgent messages: heartbeats, votes and all responses. */
        URGENT,
        /** Entries. */
        BULK
    }
}
