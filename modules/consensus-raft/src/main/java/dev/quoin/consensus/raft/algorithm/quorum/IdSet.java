package dev.quoin.consensus.raft.algorithm.quorum;

import java.util.Arrays;

/**
 * An immutable set of member IDs, ordered as unsigned 64-bit integers. Clusters are small, so scanning an array is
 * faster than hashing and avoids boxing.
 */
public final class IdSet {
    /** No members. */
    public static final IdSet EMPTY = new IdSet(new long[0]);

    private final long[] ids;

    private IdSet(long[] ids) {
        this.ids = ids;
    }

    /** Creates a set from IDs in any order, ignoring duplicates. */
    public static IdSet of(long... ids) {
        // Flipping the sign bit makes the signed order of the sort equal to the unsigned order.
        long[] sorted = new long[ids.length];
        for (int i = 0; i < ids.length; i++) {
            sorted[i] = ids[i] ^ Long.MIN_VALUE;
        }
        Arrays.sort(sorted);
        int size = 0;
        for (long flipped : sorted) {
            long id = flipped ^ Long.MIN_VALUE;
            if (size == 0 || sorted[size - 1] != id) {
                sorted[size++] = id;
            }
        }
        return size == 0 ? EMPTY : new IdSet(Arrays.copyOf(sorted, size));
    }

    /** Returns the number of IDs. */
    public int size() {
        return ids.length;
    }

    /** Returns true if the set is empty. */
    public boolean isEmpty() {
        return ids.length == 0;
    }

    /** Returns the id at a position in ascending order. */
    public long get(int position) {
        return ids[position];
    }

    /** Returns true if an id is in the set. */
    public boolean contains(long id) {
        return indexOf(id) >= 0;
    }

    /** Returns the position of an id in ascending order, or -1. */
    public int indexOf(long id) {
        for (int i = 0; i < ids.length; i++) {
            if (ids[i] == id) {
                return i;
            }
        }
        return -1;
    }

    /** Returns a set that also contains the ID. */
    public IdSet with(long id) {
        if (contains(id)) {
            return this;
        }
        int at = 0;
        while (at < ids.length && Long.compareUnsigned(ids[at], id) < 0) {
            at++;
        }
        long[] grown = new long[ids.length + 1];
        System.arraycopy(ids, 0, grown, 0, at);
        grown[at] = id;
        System.arraycopy(ids, at, grown, at + 1, ids.length - at);
        return new IdSet(grown);
    }

    /** Returns a set without the ID. */
    public IdSet without(long id) {
        if (!contains(id)) {
            return this;
        }
        long[] rest = Arrays.stream(ids).filter(candidate -> candidate != id).toArray();
        return rest.length == 0 ? EMPTY : new IdSet(rest);
    }

    /** Returns the union of both sets. */
    public IdSet union(IdSet other) {
        IdSet all = this;
        for (long id : other.ids) {
            all = all.with(id);
        }
        return all;
    }

    /** Returns the number of IDs that are in exactly one of the two sets. */
    public int differences(IdSet other) {
        return 2 * union(other).size() - size() - other.size();
    }

    /** Returns a copy of the IDs in ascending order. */
    public long[] toArray() {
        return ids.clone();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof IdSet set && Arrays.equals(ids, set.ids);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(ids);
    }

    /** Formats the set as {@code (1 2 a)}: ascending, hexadecimal. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("(");
        for (int i = 0; i < ids.length; i++) {
            text.append(i == 0 ? "" : " ").append(Long.toHexString(ids[i]));
        }
        return text.append(')').toString();
    }
}
