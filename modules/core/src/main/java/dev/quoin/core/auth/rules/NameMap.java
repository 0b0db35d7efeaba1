package dev.quoin.core.auth.rules;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map with names as keys, stored as a hash trie. A change copies one leaf and the path to it. Copying all
 * entries for each change would make adding or loading many users take quadratic time.
 */
final class NameMap<V> {
    private static final int BITS_PER_LEVEL = 4;
    private static final int CHILDREN = 1 << BITS_PER_LEVEL;
    /** A leaf with more entries is split, unless all bits of the hash code are used up. */
    private static final int MAX_LEAF_ENTRIES = 64;

    /** The entries of a leaf. Empty in an inner node. */
    private final Map<String, V> entries;
    /** The children of an inner node. Empty in a leaf. */
    private final List<NameMap<V>> children;

    private NameMap(Map<String, V> entries, List<NameMap<V>> children) {
        this.entries = entries;
        this.children = children;
    }

    static <V> NameMap<V> empty() {
        return new NameMap<>(Map.of(), List.of());
    }

    @Nullable
    V get(String name) {
        NameMap<V> node = this;
        for (int usedBits = 0; !node.children.isEmpty(); usedBits += BITS_PER_LEVEL) {
            node = node.children.get(child(name, usedBits));
        }
        return node.entries.get(name);
    }

    /** Returns a copy with an entry added or replaced, or removed if {@code value} is null. */
    NameMap<V> with(String name, @Nullable V value) {
        return with(name, value, 0);
    }

    private NameMap<V> with(String name, @Nullable V value, int usedBits) {
        if (!children.isEmpty()) {
            int child = child(name, usedBits);
            List<NameMap<V>> changed = new ArrayList<>(children);
            changed.set(child, children.get(child).with(name, value, usedBits + BITS_PER_LEVEL));
            return new NameMap<>(Map.of(), changed);
        }
        Map<String, V> changed = new HashMap<>(entries);
        if (value == null) {
            changed.remove(name);
        } else {
            changed.put(name, value);
        }
        if (changed.size() <= MAX_LEAF_ENTRIES || usedBits == Integer.SIZE) {
            return new NameMap<>(changed, List.of());
        }
        NameMap<V> split = new NameMap<>(Map.of(), Collections.nCopies(CHILDREN, empty()));
        for (Map.Entry<String, V> entry : changed.entrySet()) {
            split = split.with(entry.getKey(), entry.getValue(), usedBits);
        }
        return split;
    }

    /** Uses the high bits of a multiplicative hash first, because a leaf's own table uses the low bits. */
    private static int child(String name, int usedBits) {
        return ((name.hashCode() * 0x9E3779B9) << usedBits) >>> (Integer.SIZE - BITS_PER_LEVEL);
    }
}
