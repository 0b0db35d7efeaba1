package dev.quoin.consensus.raft.wal;

import dev.quoin.consensus.raft.algorithm.message.EntryType;
import java.util.zip.CRC32C;

/**
 * The layout of the fixed-size record header. The header has a checksum of its own, called the check field. A reader
 * can therefore validate the header before it trusts the record length in that header.
 */
final class RecordHeader {
    static final int BYTES = 16;

    static final int CRC_AT = 0;
    static final int LENGTH_AT = 4;
    static final int EPOCH_AT = 8;
    static final int TYPE_AT = 12;
    static final int FLAGS_AT = 13;
    static final int CHECK_AT = 14;

    /**
     * The first record type for entries. An entry's record type is this value plus the code of its {@code EntryType}.
     */
    static final byte ENTRY = 1;

    /** The record of a normal entry whose data is compressed. It has the highest type of all entries. */
    static final byte COMPRESSED_ENTRY = 4;

    static final byte HARD_STATE = 16;
    static final byte START = 17;

    /** The record that holds the encryption header. It is the first record of an encrypted segment. */
    static final byte SEAL = 18;

    /**
     * The flag that is set if the writer syncs right after this record. The intervals between syncs are called epochs.
     * Once the sync succeeds, the writer increments the epoch number.
     */
    static final byte FLAG_SYNC_FOLLOWS = 1;

    /** The size of the index and term that precede an entry's data. */
    static final int ENTRY_PREFIX = 16;

    private RecordHeader() {}

    static boolean isEntry(byte type) {
        return type >= ENTRY && type <= COMPRESSED_ENTRY;
    }

    /** Returns the type of the entry in a record. */
    static EntryType entryType(byte type) {
        return type == COMPRESSED_ENTRY ? EntryType.NORMAL : EntryType.ofCode(type - ENTRY);
    }

    static boolean isKnown(byte type) {
        return isEntry(type) || type == HARD_STATE || type == START || type == SEAL;
    }

    /**
     * Computes the check field of a header.
     *
     * @param crc the CRC of the header bytes from the length field up to the check field
     * @param salt the segment's salt, which ensures that a record copied from another log fails the check
     */
    static short check(CRC32C crc, int salt) {
        int value = (int) crc.getValue() ^ salt;
        return (short) (value ^ (value >>> 16));
    }
}
