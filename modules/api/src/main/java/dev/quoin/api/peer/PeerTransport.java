package dev.quoin.api.peer;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.api.transport.TransportException;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.ReadableByteChannel;
import java.util.List;

/**
 * Carries messages, snapshots and RPCs between members. Messages may be lost: the transport drops them rather than
 * wait, because the consensus engine retries. Messages to one member on one {@link Lane} arrive in order, if at all.
 *
 * <p>The transport dials a member at that member's URLs. If that fails, it may use a connection that the member dials,
 * with the same certificate checks.
 *
 * <p>An incoming connection may come from a peer that belongs to the same cluster but is unknown to the transport. A
 * peer is unknown if its ID was never passed to {@link #setPeer} or {@link #removePeer}. Such a peer may have joined
 * while the local member was down, and may even be the leader. The transport therefore dials the peer back at the
 * peer's advertised URLs.
 *
 * <p>Thread: any thread may call any method.
 *
 * <p>Blocks: only {@link #start} and {@link #close} do.
 */
public interface PeerTransport extends AutoCloseable {
    /**
     * Listens on all URLs, starts dialing peers, and starts delivering messages to the handler. Called once, by the
     * consensus engine.
     *
     * @throws TransportException naming the URL that could not be bound; in that case, no URL stays bound
     */
    void start(PeerHandler handler);

    /**
     * Starts an agent for the engine's handling of messages. A transport may run the agent on the thread that reads and
     * writes the peer connections, so that a message passes between no threads. By default, the host runs the agent.
     * May be called before {@link #start}. The other parameters are those of {@link Host#startAgent}.
     *
     * <p>The agent's tasks must never block, because they would stall all peer connections. The engine closes the
     * agent; {@link #close} may close it earlier.
     *
     * @param host the engine's host, which receives the failure of a task
     */
    default Agent startAgent(Host host, String name, int inboxCapacity, Runnable afterBatch) {
        return host.startAgent(name, inboxCapacity, afterBatch);
    }

    /**
     * Adds a member or updates its URLs. May be called before {@link #start}. The transport retries dialing with
     * jittered, increasing backoff until it succeeds. If the member's URLs change, a working connection should be kept
     * until its replacement connects. Repeating a call with the same URLs has no effect.
     */
    void setPeer(long memberId, List<URI> urls);

    /**
     * Removes a member and closes the connections to it. If the removed member connects again, the transport replies
     * that the member has been removed from the cluster.
     */
    void removePeer(long memberId);

    /**
     * Sends a message, or drops it if the lane is full or there is no connection. The engine calls this method for
     * every entry, so the transport SHOULD copy the message on its own threads rather than on the caller's thread.
     *
     * @param message the parts of the message; not copied, so the caller must not modify them afterwards
     * @return false if the message was certainly dropped
     */
    boolean send(long memberId, Lane lane, List<byte[]> message);

    /**
     * Returns a member's peer protocol, as far as it is known. The protocol can change at any time, for example if an
     * etcd member restarts as a Quoin member.
     *
     * <p>Blocks: no. This method is called before every message.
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
     * Sends a message and then a snapshot. The transport applies backpressure to the source, so that neither the sender
     * nor the receiver buffers much of the snapshot.
     *
     * @param source the snapshot's bytes. A transport thread reads them, and the reads may block. The transport always
     *     closes the source.
     * @param done called on a transport thread. It succeeds once the receiver has accepted the snapshot, and fails with
     *     {@code IO} if the transfer fails. There is no timeout while the transfer makes progress.
     */
    void sendSnapshot(long memberId, byte[] message, ReadableByteChannel source, Completion<Void> done);

    /**
     * Sends a message and then a snapshot in the given peer protocol. Fails with {@code IO} if the member now uses
     * another protocol. In all other respects, it behaves like {@link #sendSnapshot(long, byte[], ReadableByteChannel,
     * Completion)}.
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
     * Sends an HTTP request to an etcd member, as another etcd member would. May be called without calling
     * {@link #start}. The call fails with {@code UNSUPPORTED} if the transport supports only its native protocol.
     *
     * @param peer the target URL, which need not be a member's URL yet
     * @param done called on a transport thread. It receives the response, whatever the HTTP status. The request can
     *     fail in the same ways as {@link #call}.
     */
    default void request(URI peer, PeerRequest request, Completion<PeerResponse> done) {
        done.failed(new ClusterException(
                ClusterException.Reason.UNSUPPORTED, "this transport does not support etcd's peer protocol"));
    }

    /**
     * Sends a peer RPC that has one response. May be called without calling {@link #start}.
     *
     * @param peer the target URL, which need not be a member's URL yet
     * @param method the RPC name, matching {@code [a-z-]+}
     * @param request the request, no larger than the maximum message size
     * @param done receives the response on a transport thread. The RPC fails with {@code TIMEOUT} after the transport's
     *     timeout, and with {@code IO} if the peer is unreachable. If the peer rejects the RPC, the failure carries the
     *     peer's reason and message.
     */
    void call(URI peer, String method, byte[] request, Completion<byte[]> done);

    /**
     * Closes all connections and stops listening. Pending RPCs fail with {@code STOPPED}. Further calls have no effect.
     */
    @Override
    void close();

    /**
     * A category of messages. Each lane has its own stream, so that messages on one lane cannot delay those on another.
     */
    enum Lane {
        /** Small and urgent messages: heartbeats, votes and all responses. */
        URGENT,
        /** Messages that carry log entries. */
        BULK
    }
}
