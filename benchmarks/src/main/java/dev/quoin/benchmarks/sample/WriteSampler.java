package dev.quoin.benchmarks.sample;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/**
 * Counts writes, and keeps a uniform sample of the puts. The load deletes only keys that it has created, so the sample
 * gets its share of deletions, but at most one per creation.
 */
final class WriteSampler {
    private static final int MAX_BYTES = 32 << 20;

    private final BoundedSample<KeyWrite> sample = new BoundedSample<>(MAX_BYTES, KeyWrite::bytes);
    private final SplittableRandom random;
    private long puts;
    private long creations;
    private long deletions;

    WriteSampler(long seed) {
        random = new SplittableRandom(seed);
    }

    void addPut(KeyWrite put) {
        puts++;
        creations += put.kind() == KeyWrite.Kind.CREATE ? 1 : 0;
        sample.offer(random.nextLong(), put);
    }

    void addDeletion() {
        deletions++;
    }

    boolean hasPuts() {
        return puts > 0;
    }

    /** Describes the counted writes. {@code source} follows their number. */
    String origin(String source) {
        String all = String.format(Locale.ROOT, "the %,d %s", puts + deletions, source);
        return deletions <= creations
                ? all
                : String.format(
                        Locale.ROOT,
                        "%s, without %,d deletions in excess of the creations",
                        all,
                        deletions - creations);
    }

    /** Returns the sample in random order. */
    List<KeyWrite> writes() {
        List<KeyWrite> writes = new ArrayList<>(sample.items());
        writes.addAll(writes.stream()
                .filter(write -> write.kind() == KeyWrite.Kind.CREATE)
                .limit(Math.round((double) deletions * writes.size() / puts))
                .map(creation -> new KeyWrite(KeyWrite.Kind.DELETE, creation.key(), ByteString.EMPTY, false))
                .toList());
        Collections.shuffle(writes, random);
        return writes;
    }
}
