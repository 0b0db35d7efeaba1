package dev.quoin.consensus.raft.algorithm.confchange;

/**
 * Thrown if a change cannot be decoded or would produce an invalid configuration. The active configuration is
 * unchanged.
 */
public final class ConfChangeException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    public ConfChangeException(String message) {
        super(message);
    }
}
