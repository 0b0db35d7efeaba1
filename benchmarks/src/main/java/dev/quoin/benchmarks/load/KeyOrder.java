package dev.quoin.benchmarks.load;

import java.util.SplittableRandom;

/** Chooses the key of each request. */
interface KeyOrder {
    /**
     * Returns the number of the first key that a request touches. The request touches {@code span} consecutive keys.
     */
    long next(long requestNumber, long span, SplittableRandom random);

    /** Returns an order that chooses keys uniformly at random. */
    static KeyOrder random(long keys) {
        return (number, span, random) -> random.nextLong(keys - span + 1);
    }

    /**
     * Returns an order that visits all keys sequentially. If the number of keys is not a multiple of the span, the last
     * request repeats some keys.
     */
    static KeyOrder sequential(long keys) {
        return (number, span, random) -> Math.min(number * span, keys - span);
    }
}
