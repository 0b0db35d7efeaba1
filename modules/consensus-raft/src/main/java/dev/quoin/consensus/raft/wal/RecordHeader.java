package dev.quoin.consensus.raft.wal;

import java.util.zip.CRC32C;

/** The layout of the fixed record header, and the check that validates it before its length is trusted. */
final class RecordHeader {
    static final int BYTES = 16;

    static final int CRC_AT = 0;
    static final int LENGTH_AT = 4;
    static final int EPOCH_AT = 8;
    static final int TYPE_AT = 12;
    static final int FLAGS_AT = 13;
    static final int CHECK_AT = 14;

    /** The record type of an entry is this value plus the code of its entry type. */
    static final byte ENTRY = 1;

    static final byte LAST_ENTRY_TYPE = 3;
    static final byte HARD_STATE = 16;
    static final byte START = 17;

    /** The record that holds the encryption header. It is the first record of an encrypted segment. */
    static final byte SEAL = 18;

    /** Set if the writer syncs right after this record. The epoch increments once the sync succeeds. */
    static final byte FLAG_SYNC_FOLLOWS = 1;

    /** The size of the index and term that precede an entry's data. */
    static final int ENTRY_PREFIX = 16;

    private RecordHeader() {}

    static boolean isEntry(byte type) {
        return type >= ENTRY && type <= LAST_ENTRY_TYPE;
    }

    static boolean isKnown(byte type) {
        return isEntry(type) || type == HARD_STATE || type == START || type == SEAL;
    }

    /**
     * Computes the check field of a header.
     *
     * @param crc the CRC of the fields from the length up to the check field
     * @param salt the segment's salt, which makes records copied from another log fail the check
     */
    static short check(CRC32C crc, int salt) {
        int value = (int) crc.getValue() ^ salt;
        return (short) (value ^ (value >>> 16));
    }
}
