package dev.quoin.consensus.raft.algorithm.confchange;

/**
 * Thrown if a change cannot be decoded or would produce an invalid configuration. The active configuration is
 * unchanged.
 */
public final class ConfChangeException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final Kind kind;

    /** The rule that a change violates. */
    public enum Kind {
        /** The change enters a joint configuration while one is active. */
        ALREADY_JOINT,
        /** The change tries to exit a joint configuration, but none is active. */
        NOT_JOINT,
        /** The change is a simple one, but a joint configuration is active. */
        SIMPLE_WHILE_JOINT,
        /** The change enters a joint configuration from a configuration without voters. */
        NO_OUTGOING_VOTERS,
        /** The change is a simple one, but affects several voters. */
        SEVERAL_VOTERS,
        /** The change would result in a configuration without voters. */
        NO_VOTERS_LEFT,
        /** The change cannot be decoded, or the configuration is inconsistent. */
        MALFORMED
    }

    ConfChangeException(String message) {
        this(Kind.MALFORMED, message);
    }

    ConfChangeException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    /** Returns the violated rule. */
    public Kind kind() {
        return kind;
    }
}
