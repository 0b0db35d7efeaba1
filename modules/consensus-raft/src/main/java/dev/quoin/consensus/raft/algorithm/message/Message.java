package dev.quoin.consensus.raft.algorithm.message;

/**
 * An input to a member, from another member ({@link PeerMessage}), or from its own log or apply thread
 * ({@link StorageResponse}).
 */
public sealed interface Message permits PeerMessage, StorageResponse {
    /** Returns the sender's ID. */
    long from();

    /** Returns the recipient's ID. */
    long to();

    /** Returns the sender's term at the time of sending, or 0 if the message is independent of terms. */
    long term();

    /** Returns the message type. */
    MessageType type();
}
