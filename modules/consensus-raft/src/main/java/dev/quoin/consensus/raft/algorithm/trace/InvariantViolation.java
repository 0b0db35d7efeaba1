package dev.quoin.consensus.raft.algorithm.trace;

/**
 * Thrown if an invariant is broken, which means that storage lost an acknowledged write or a caller violated the
 * contract. The member must not be used afterwards, because it could lose committed entries.
 */
public final class InvariantViolation extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    public InvariantViolation(String message) {
        super(message);
    }
}
