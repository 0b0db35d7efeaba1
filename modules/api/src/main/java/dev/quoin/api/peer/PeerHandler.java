package dev.quoin.api.peer;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Receives messages, snapshots and RPCs from other members.
 *
 * <p>Thread: threads of the {@link PeerTransport}, several at once. Messages from one member on one lane arrive one at
 * a time and in order.
 *
 * <p>Blocks: the methods must not block, with one exception. Each snapshot has its own thread, so {@link #snapshot} and
 * the {@link SnapshotReceiver} that it returns may block.
 */
public interface PeerHandler {
    /** Called when a complete, unmodified message arrives from a member. */
    void received(long from, byte[] message);

    /**
     * Called for a message that is a slice of a larger buffer. An engine can avoid a copy by parsing the message in
     * place.
     *
     * @param message valid only during this call
     */
    default void received(long from, ByteBuffer message) {
        byte[] whole = new byte[message.remaining()];
        message.get(whole);
        received(from, whole);
    }

    /**
     * Called for a message in the given peer protocol. An engine drops messages in a protocol that it does not support.
     */
    default void received(long from, PeerLanguage language, byte[] message) {
        if (language == PeerLanguage.OWN) {
            received(from, message);
        }
    }

    /**
     * Called when a connection to a member is lost or messages to it start being dropped. Called once per state change,
     * not per message.
     */
    void unreachable(long memberId);

    /**
     * Called if a member's process seems to have exited: its connections are closed, and its address refuses a new one.
     * This is an optional hint, which may be repeated and may be wrong. A transport MUST NOT give it for a timeout.
     */
    default void exited(long memberId) {}

    /** Called when a peer reports that this member was removed from the cluster. May be called more than once. */
    void removed();

    /**
     * Returns the bytes that this member sends in its half of a message stream's handshake, also if {@link #greeted}
     * has refused the stream. Greetings let members refuse a copy of a member. A transport SHOULD exchange them.
     *
     * @param dials true if this member has dialed one of the receiver's URLs for the stream
     * @return at most 256 bytes
     */
    default byte[] greeting(long to, boolean dials) {
        return new byte[0];
    }

    /**
     * Called with the other member's half of a message stream's handshake. The call precedes the stream's first
     * message. A refused stream MUST be closed, and MUST NOT replace another stream.
     *
     * @param greeting empty if the other member has sent none
     * @return the reason for refusing the stream, which the transport logs with the other member's address
     */
    default Optional<String> greeted(long from, Handshake handshake, byte[] greeting) {
        return Optional.empty();
    }

    /** The step of a handshake that has brought a greeting. */
    enum Handshake {
        /** The other member opens a stream for its messages. */
        INBOUND,

        /** The other member has accepted a stream for this member's messages, which was dialed to one of its URLs. */
        OUTBOUND,

        /** The other member has accepted such a stream on a connection that it has dialed itself. */
        REVERSE,

        /** The other member has refused such a stream. */
        REFUSED
    }

    /**
     * Called when an incoming snapshot starts.
     *
     * @param message the message that precedes the snapshot
     * @return the receiver for the snapshot's bytes
     * @throws IOException to reject the snapshot; the sender is notified
     */
    SnapshotReceiver snapshot(long from, byte[] message) throws IOException;

    /**
     * Called when an incoming snapshot starts in the given peer protocol.
     *
     * @throws IOException to reject the snapshot, for example if the engine does not support the protocol
     */
    default SnapshotReceiver snapshot(long from, PeerLanguage language, byte[] message) throws IOException {
        if (language != PeerLanguage.OWN) {
            throw new IOException("this engine does not accept snapshots from etcd members");
        }
        return snapshot(from, message);
    }

    /**
     * Called when a peer RPC arrives from a member or from a process that wants to join.
     *
     * @param answer completed once, on any thread, now or later
     */
    void called(String method, byte[] request, Completion<byte[]> answer);

    /**
     * Receives the bytes of a snapshot. An exception from any method aborts the stream, and the sender is notified.
     *
     * <p>Thread: one, the snapshot's own.
     *
     * <p>Blocks: it may.
     */
    interface SnapshotReceiver {
        /** Receives the next chunk. The buffer is valid only during this call. */
        void part(ByteBuffer bytes) throws IOException;

        /** Called after the last chunk. The sender sees success only after this method returns. */
        void end() throws IOException;

        /** Called if the stream broke or a method of this receiver threw. */
        void broken();
    }
}
