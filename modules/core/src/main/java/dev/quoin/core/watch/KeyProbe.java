package dev.quoin.core.watch;

import dev.quoin.core.store.Keys;
import java.util.Arrays;

/**
 * A byte string as a hash map key. An instance that is not in a map may be reused for lookups. Keys are comparable, so
 * that a lookup among keys with equal hash codes takes logarithmic time.
 */
final class KeyProbe implements Comparable<KeyProbe> {
    private byte[] key = Keys.EMPTY;
    private int hash;

    KeyProbe pointAt(byte[] newKey) {
        key = newKey;
        hash = Arrays.hashCode(newKey);
        return this;
    }

    @Override
    public int compareTo(KeyProbe other) {
        return Arrays.compareUnsigned(key, other.key);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof KeyProbe probe && Arrays.equals(key, probe.key);
    }
}
