package dev.quoin.core.store;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The blocks of {@link BlockCounts} that were touched lately, over batches: to look for a new key's block in the
 * backend costs more than all else that the store does for a put. Used by the thread that writes.
 */
final class KnownBlocks {

    private final TreeMap<byte[], Block> blocks = new TreeMap<>(Arrays::compareUnsigned);
    private final int most;

    /** A run of neighbouring keys. */
    static final class Block {
        /** Its first key. */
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

    /** @param most how many are known at most */
    KnownBlocks(int most) {
        this.most = most;
    }

    /** The block in which a key lies, if it is known. */
    @Nullable
    Block of(byte[] key) {
        Map.Entry<byte[], Block> found = blocks.floorEntry(key);
        return found != null && found.getValue().contains(key) ? found.getValue() : null;
    }

    void add(Block block) {
        if (blocks.size() >= most) {
            blocks.clear();
        }
        if (most > 0) {
            blocks.put(block.start, block);
        }
    }

    /** An empty block is gone: its keys belong to the one before. */
    void remove(Block gone) {
        blocks.remove(gone.start);
        Map.Entry<byte[], Block> before = blocks.lowerEntry(gone.start);
        if (before != null && Arrays.equals(before.getValue().end, gone.start)) {
            before.getValue().end = gone.end;
        }
    }

    /** Forgets all, after a rollback or when the backend was replaced. */
    void clear() {
        blocks.clear();
    }
}
