package dev.quoin.benchmarks.load;

import java.util.SplittableRandom;

/** Provides incompressible values: slices of one block of random bytes, at random offsets. */
public final class ValuePool {
    private static final int SPREAD = 1 << 20;

    private final byte[] block;
    private final int valueBytes;

    /** Creates a pool for values of the given size. */
    public ValuePool(int valueBytes, long seed) {
        this.valueBytes = valueBytes;
        block = new byte[SPREAD + valueBytes];
        new SplittableRandom(seed).nextBytes(block);
    }

    void write(byte[] target, int at, SplittableRandom random) {
        System.arraycopy(block, random.nextInt(SPREAD), target, at, valueBytes);
    }
}
