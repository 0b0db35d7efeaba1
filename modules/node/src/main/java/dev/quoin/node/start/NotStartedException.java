package dev.quoin.node.start;

/** Thrown if a member does not start, because it stays removed or its process received a stop signal. */
public final class NotStartedException extends RuntimeException {
    private static final long serialVersionUID = 1L;
}
