package dev.quoin.etcd.files.bbolt;

/** Constants of the bbolt format. All integers in a file are little-endian. */
final class Format {
    static final int MAGIC = 0xED0CDAED;
    static final int VERSION = 2;

    /** The page size used for writing. When a file is read, the page size comes from the file itself. */
    static final int PAGE_SIZE = 4096;

    static final int MIN_PAGE_SIZE = 1024;
    static final int MAX_PAGE_SIZE = 1 << 16;

    /** The size of a page header, which consists of the ID (8 bytes), flags (2), count (2) and overflow (4). */
    static final int PAGE_HEADER = 16;
    /**
     * The size of an element header. In a branch page, it holds the offset, key size and child page. In a leaf page, it
     * holds the flags, offset, key size and value size.
     */
    static final int ELEMENT = 16;
    /**
     * The size of the header that starts the value of a bucket's entry. It holds the root page (8 bytes) and the
     * sequence number (8).
     */
    static final int BUCKET_HEADER = 16;

    static final int META_SIZE = 64;
    static final int META_PAGES = 2;

    static final int BRANCH = 0x01;
    static final int LEAF = 0x02;
    static final int META = 0x04;
    static final int FREELIST = 0x10;

    /** The flag of a leaf element whose value is a bucket. */
    static final int BUCKET = 0x01;

    /**
     * A sentinel for the meta page's free list field, which means that the file has no free list. A writer must then
     * walk the trees to find free pages.
     */
    static final long NO_FREELIST = -1L;
    /** A free list with at least this many IDs stores the count in its first 8 bytes. */
    static final int MANY = 0xFFFF;

    /**
     * The maximum tree depth. Each of bbolt's branch pages has at least two entries, so a deeper tree must be corrupt.
     */
    static final int MAX_DEPTH = 64;

    private Format() {}
}
