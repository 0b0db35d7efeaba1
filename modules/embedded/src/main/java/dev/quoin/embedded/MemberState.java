package dev.quoin.embedded;

/**
 * A snapshot of a member's state, as that member sees it.
 *
 * @param name the member's name
 * @param life the lifecycle state
 * @param memberId the member ID, or 0 before the first start
 * @param leaderId the leader's member ID, or 0 if no leader is known
 * @param term the current leadership term
 * @param appliedIndex the index of the last applied log entry
 */
public record MemberState(String name, Life life, long memberId, long leaderId, long term, long appliedIndex) {
    /** The lifecycle state of a member. */
    public enum Life {
        /** The member is running and participates in its cluster. */
        RUNNING,
        /** The member's threads are suspended. */
        PAUSED,
        /** The member was stopped or killed, or has never been started. */
        STOPPED,
        /** The member stopped after a fatal error. Its log gives the cause. */
        FAILED
    }

    /** Returns true if this member considers itself the leader. */
    public boolean leads() {
        return leaderId != 0 && leaderId == memberId;
    }
}
