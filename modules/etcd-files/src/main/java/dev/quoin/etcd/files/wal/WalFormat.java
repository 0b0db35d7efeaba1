package dev.quoin.etcd.files.wal;

/** Constants of etcd's WAL format. */
final class WalFormat {
    static final int METADATA = 1;
    static final int ENTRY = 2;
    static final int STATE = 3;
    static final int CRC = 4;
    static final int SNAPSHOT = 5;

    /**
     * Size of the frame before each record. The lower 7 bytes hold the record's size. If the record is padded, the top
     * byte holds 0x80 plus the padding length.
     */
    static final int FRAME = Long.BYTES;

    static final long SIZE_MASK = 0x00FF_FFFF_FFFF_FFFFL;
    static final int PADDED = 0x80;
    static final int ALIGNMENT = 8;

    /** The unit that a disk is assumed to write atomically. */
    static final int SECTOR = 512;

    /** The maximum record size. A larger size indicates corruption. */
    static final int MAX_RECORD = 1 << 30;

    private WalFormat() {}
}
