package dev.quoin.api.config;

/**
 * A key's default, expressed as a share of one part of the node's memory.
 *
 * @param part the memory part
 * @param divisor the default is the part's size divided by this value
 * @param grows true if a large budget can raise the default above the declared one; otherwise it can only shrink
 */
public record MemoryShare(MemoryPart part, int divisor, boolean grows) {
    /** Checks the divisor. */
    public MemoryShare {
        if (divisor < 1) {
            throw new IllegalArgumentException("invalid memory share divisor: " + divisor);
        }
    }

    /** Returns a share that shrinks with a small budget but never exceeds the declared default. */
    public static MemoryShare atMostDefault(MemoryPart part, int divisor) {
        return new MemoryShare(part, divisor, false);
    }

    /** Returns a share that grows and shrinks with the budget. */
    public static MemoryShare of(MemoryPart part, int divisor) {
        return new MemoryShare(part, divisor, true);
    }
}
