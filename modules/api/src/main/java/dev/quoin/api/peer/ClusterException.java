package dev.quoin.api.peer;

/** The failure of a consensus engine or of a peer transport. The message is one line. */
public final class ClusterException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The reasons of a failure. */
    public enum Reason {
        /** There is no leader. Nothing was done. */
        NO_LEADER,
        /**
         * Leadership was lost or is being transferred. A proposed command may still be applied, unless the engine has
         * reported it as dropped.
         */
        LEADER_CHANGED,
        /** A queue is full. Nothing was done. */
        OVERLOADED,
        /** The state machine vetoed the membership change, or another member rejected a peer RPC. */
        REJECTED,
        /** Another membership change is in progress. Nothing was done. */
        CHANGE_PENDING,
        /** The target of a leadership transfer is not a voter, or did not become the leader in time. */
        BAD_TRANSFEREE,
        /** The operation timed out. The outcome is unknown. */
        TIMEOUT,
        /** The engine has stopped, or is stopping. */
        STOPPED,
        /** The log is damaged, or belongs to another member or cluster. */
        CORRUPT,
        /** An operating system error occurred (permission, full disk, I/O error), or a member was unreachable. */
        IO,
        /** The engine does not support the operation. Nothing was done. */
        UNSUPPORTED
    }

    private final Reason reason;

    /** Creates an exception with a one-line message. */
    public ClusterException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** Creates an exception with a one-line message and a cause. */
    public ClusterException(Reason reason, String message, Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    /** Returns the reason of this failure. */
    public Reason reason() {
        return reason;
    }
}
