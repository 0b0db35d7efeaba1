package dev.quoin.consensus.raft.algorithm.message;

/**
 * A follower's response to {@link Append} or {@link InstallSnapshot}. It must not be sent until the follower's log is
 * durable up to {@code index}.
 *
 * @param from the follower
 * @param to the leader
 * @param term the follower's term
 * @param index if accepted, the index up to which the logs match; if rejected, the index that did not match
 * @param reject true if the append was rejected because its previous index and term did not match the follower's log
 * @param hintIndex if rejected, the highest index at which the logs can match
 * @param hintTerm if rejected, the term of the follower's entry at {@code hintIndex}, or 0 if unknown
 */
public record AppendResponse(long from, long to, long term, long index, boolean reject, long hintIndex, long hintTerm)
        implements PeerMessage {
    /** Creates a response that acknowledges the log up to an index. */
    public static AppendResponse accepted(long from, long to, long term, long index) {
        return new AppendResponse(from, to, term, index, false, 0, 0);
    }

    @Override
    public MessageType type() {
        return MessageType.APPEND_RESPONSE;
    }

    @Override
    public boolean isResponse() {
        return true;
    }
}
