package dev.quoin.core.sort;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Maps a number, such as a revision, and a key to a value. It is filled in any order, and then queried in ascending
 * order of the numbers. Used by one thread at a time.
 */
public final class SequentialIndex implements AutoCloseable {
    /** Limits the entries with one number. Further ones are dropped. */
    private static final int MAX_GROUP_BYTES = 2 << 20;

    private static final int ENTRY_OVERHEAD = 160;

    private final ExternalSort sort;
    private Map<ByteBuffer, ByteBuffer> group = Map.of();
    private long groupNumber;
    private boolean hasDropped;

    /** Creates an index, which holds a share of the scratch space until it is closed. */
    public SequentialIndex(Scratch scratch) {
        this(scratch, 0);
    }

    /** Creates an index that leaves at least {@code keepFree} bytes of the volume free, unless its file is small. */
    public SequentialIndex(Scratch scratch, long keepFree) {
        sort = new ExternalSort(scratch, keepFree);
    }

    /** Adds an entry. Returns false if it is too large, or if the index is full. */
    public boolean add(long number, byte[] key, ByteBuffer value) {
        ByteBuffer entry = sort.add(number, Character.BYTES + key.length + value.remaining());
        if (entry == null) {
            hasDropped = true;
            return false;
        }
        entry.putChar((char) key.length).put(key).put(value.duplicate());
        return true;
    }

    /** Returns true if no further entry will be accepted. */
    public boolean isFull() {
        return sort.isFull();
    }

    /** Returns true if no entry has been refused or lost so far. */
    public boolean isComplete() {
        return !hasDropped && !sort.hasLost();
    }

    /** Ends the input, and begins a pass of queries. */
    public void rewind() {
        sort.rewind();
        group = Map.of();
        groupNumber = Long.MIN_VALUE;
    }

    /** Returns a value, or null if it was not added or has been dropped. The number must not fall within a pass. */
    public @Nullable ByteBuffer find(long number, byte[] key) {
        if (number != groupNumber) {
            load(number);
        }
        return group.isEmpty() ? null : group.get(ByteBuffer.wrap(key));
    }

    private void load(long number) {
        groupNumber = number;
        group = Map.of();
        while (sort.nextOrder() < number) {
            sort.take();
        }
        for (int bytes = 0; sort.nextOrder() == number && number != Long.MAX_VALUE; ) {
            if (bytes > MAX_GROUP_BYTES) {
                hasDropped = true;
                return;
            }
            ByteBuffer entry = sort.take();
            if (entry == null) {
                continue;
            }
            bytes += ENTRY_OVERHEAD + entry.remaining();
            ByteBuffer key = entry.slice(Character.BYTES, entry.getChar(0));
            ByteBuffer value = entry.position(Character.BYTES + key.remaining()).slice();
            // Most revisions have one change, and a map of one entry does not hash its key.
            if (group.isEmpty()) {
                group = Map.of(key, value);
            } else {
                group = group.size() == 1 ? new HashMap<>(group) : group;
                group.put(key, value);
            }
        }
    }

    @Override
    public void close() {
        group = Map.of();
        sort.close();
    }
}
