package dev.quoin.api.config;

/**
 * Describes how to compute a key's default as a share of the node's memory.
 *
 * @param part the part of the node's memory from which the share is taken, such as the heap
 * @param divisor the number by which the part's size is divided to compute the default
 * @param grows true if the computed default may exceed the key's declared default, which can happen with a large memory
 *     budget; false if the declared default is the upper limit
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
