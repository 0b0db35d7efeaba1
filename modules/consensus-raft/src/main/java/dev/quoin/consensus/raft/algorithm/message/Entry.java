package dev.quoin.consensus.raft.algorithm.message;

import java.util.List;

/**
 * One entry of the log, shared by reference from the proposal to the apply thread.
 *
 * @param term the term of the leader that first appended it; 0 in a proposal
 * @param index the log index, starting at 1; 0 in a proposal
 * @param type the kind of data
 * @param data the payload, which is not copied and must not be modified; may be empty
 */
public record Entry(long term, long index, EntryType type, byte[] data) {
    /** The data of an entry that carries none. */
    public static final byte[] NO_DATA = new byte[0];

    /** Creates a command entry without a term or index. */
    public static Entry proposal(byte[] data) {
        return new Entry(0, 0, EntryType.NORMAL, data);
    }

    /** Returns this entry with the given term and index. */
    public Entry at(long term, long index) {
        return new Entry(term, index, type, data);
    }

    /**
     * Returns the entry's size in etcd's encoding. This size counts toward the size limit of a message, and toward the
     * size limit of the entries that wait to be applied.
     */
    public long encodedSize() {
        long fixed = 4L + varintSize(term) + varintSize(index);
        return data.length == 0 ? fixed : fixed + 1 + varintSize(data.length) + data.length;
    }

    /** Returns the total encoded size of the entries. */
    public static long encodedSize(List<Entry> entries) {
        long size = 0;
        for (int i = 0; i < entries.size(); i++) {
            size += entries.get(i).encodedSize();
        }
        return size;
    }

    /** Returns the total payload size of the entries. */
    public static long payloadSize(List<Entry> entries) {
        long size = 0;
        for (int i = 0; i < entries.size(); i++) {
            size += entries.get(i).data.length;
        }
        return size;
    }

    private static int varintSize(long value) {
        // A varint takes one byte per 7 bits, and at least one byte.
        return (70 - Long.numberOfLeadingZeros(value | 1)) / 7;
    }
}
