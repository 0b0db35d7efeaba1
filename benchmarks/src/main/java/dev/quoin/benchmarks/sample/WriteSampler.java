package dev.quoin.benchmarks.sample;

import java.util.List;
import java.util.SplittableRandom;

/** Counts writes, and keeps a uniform sample of them. */
final class WriteSampler {
    private static final int MAX_BYTES = 32 << 20;

    private final BoundedSample<KeyWrite> sample = new BoundedSample<>(MAX_BYTES, KeyWrite::bytes);
    private final SplittableRandom random;
    private long count;

    WriteSampler(long seed) {
        random = new SplittableRandom(seed);
    }

    void add(KeyWrite write) {
        count++;
        sample.offer(random.nextLong(), write);
    }

    long count() {
        return count;
    }

    /** Returns the sample in random order. */
    List<KeyWrite> writes() {
        return sample.items();
    }
}
