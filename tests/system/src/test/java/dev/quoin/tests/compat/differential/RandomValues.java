package dev.quoin.tests.compat.differential;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Generates keys, values and numbers from a seed. There are few keys, so that requests conflict. Some keys contain zero
 * bytes, and some are prefixes of others.
 */
final class RandomValues {

    private static final List<ByteString> KEYS = keys();

    /** The maximum distance of a generated revision from the current revision. */
    private static final int BACK = 40;

    private final SplittableRandom random;

    RandomValues(long seed) {
        random = new SplittableRandom(seed);
    }

    private static List<ByteString> keys() {
        List<ByteString> keys = new ArrayList<>();
        for (String prefix : List.of("a", "ab", "b", "c")) {
            for (String suffix : List.of("", "\0", "\0\0", "\0\u0001", "1", "2", "\u007f")) {
                keys.add(ByteString.copyFromUtf8(prefix + suffix));
            }
        }
        keys.add(ByteString.copyFrom(new byte[] {0}));
        keys.add(ByteString.copyFrom(new byte[] {(byte) 0xFF, (byte) 0xFF}));
        return keys;
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    long below(long bound) {
        return random.nextLong(bound);
    }

    boolean chance(int oneIn) {
        return random.nextInt(oneIn) == 0;
    }

    boolean coin() {
        return random.nextBoolean();
    }

    @SafeVarargs
    final <T> T one(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** Returns a random key, which is occasionally empty. */
    ByteString key() {
        return chance(60) ? ByteString.EMPTY : KEYS.get(random.nextInt(KEYS.size()));
    }

    /** Returns a range end: empty, unbounded, or a key that may sort before the start. */
    ByteString end() {
        return switch (random.nextInt(4)) {
            case 0 -> ByteString.EMPTY;
            case 1 -> ByteString.copyFrom(new byte[1]);
            default -> key();
        };
    }

    /** Returns a repeated letter, usually short and occasionally long. Values are often equal. */
    ByteString value() {
        String letter = one("x", "y", "z");
        return ByteString.copyFromUtf8(letter.repeat(chance(8) ? random.nextInt(2000) : random.nextInt(4)));
    }

    /** Returns one of a few lease IDs, which may or may not exist. */
    long lease() {
        return chance(30) ? one(-1L, Long.MAX_VALUE, Long.MIN_VALUE) : 1 + random.nextInt(8);
    }

    /** Returns a revision near the current one, sometimes in the future and occasionally invalid. */
    long revision(long head) {
        return chance(25)
                ? one(-1L, 0L, 1L, Long.MAX_VALUE, Long.MIN_VALUE)
                : Math.max(1, head + 2 - random.nextInt(BACK));
    }
}
