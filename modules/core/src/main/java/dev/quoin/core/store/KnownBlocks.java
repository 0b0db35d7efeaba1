package dev.quoin.core.store;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Caches recently used blocks of {@link BlockCounts} across batches. Without this cache, a put of a new key would look
 * up the key's block in the backend. That lookup costs more than all the other work that the store does for a put. Used
 * by the writing thread.
 */
final class KnownBlocks {

    private final TreeMap<byte[], Block> blocks = new TreeMap<>(Arrays::compareUnsigned);
    private final int max;

    /** A run of adjacent keys. */
    static final class Block {
        /** The first key of the block. */
        final byte[] start;
        /** The first key of the next block; null for the last one. */
        byte @Nullable [] end;

        long count;

        Block(byte[] start, byte @Nullable [] end, long count) {
            this.start = start;
            this.end = end;
            this.count = count;
        }

        boolean contains(byte[] key) {
            return Arrays.compareUnsigned(start, key) <= 0 && (end == null || Arrays.compareUnsigned(key, end) < 0);
        }
    }

    /** Creates a cache of at most {@code max} blocks. */
    KnownBlocks(int max) {
        this.max = max;
    }

    /** Returns the block that contains a key, or null if it is not cached. */
    @Nullable
    Block of(byte[] key) {
        Map.Entry<byte[], Block> found = blocks.floorEntry(key);
        return found != null && found.getValue().contains(key) ? found.getValue() : null;
    }

    void add(Block block) {
        if (blocks.size() >= max) {
            blocks.clear();
        }
        if (max > 0) {
            blocks.put(block.start, block);
        }
    }

    /** Removes an empty block, and extends the preceding block over its range. */
    void remove(Block gone) {
        blocks.remove(gone.start);
        Map.Entry<byte[], Block> before = blocks.lowerEntry(gone.start);
        if (before != null && Arrays.equals(before.getValue().end, gone.start)) {
            before.getValue().end = gone.end;
        }
    }

    /** Empties the cache after a rollback or a replacement of the backend. */
    void clear() {
        blocks.clear();
    }
}
