package dev.quoin.backend.lmdb.page;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * One of the two meta pages of an LMDB 0.9 file. Transactions with an even ID write page 0, and those with an odd ID
 * write page 1.
 *
 * @param crc the checksum of the bytes that LMDB writes on commit
 */
public record Meta(int pageSize, Db free, Db main, long lastPage, long txnId, int crc) {
    static final int LENGTH = 152;
    private static final int MAGIC_AT = 16;
    private static final int MAGIC = 0xBEEFC0DE;
    private static final int VERSION = 1;
    private static final short META_PAGE = 8;
    private static final short INTEGER_KEYS = 8;
    private static final int MAP_SIZE_AT = 32;
    private static final int FREE_AT = 40;
    private static final int MAIN_AT = 88;
    private static final int LAST_PAGE_AT = 136;
    private static final int TXN_AT = 144;

    /** A tree descriptor, as stored in a meta page or in a record of the main tree. */
    public record Db(int depth, long branchPages, long leafPages, long overflowPages, long entries, long root) {
        static final int LENGTH = 48;
        static final int ROOT_AT = 40;
        static final long NO_ROOT = -1;
        static final Db EMPTY = new Db(0, 0, 0, 0, 0, NO_ROOT);

        static Db read(ByteBuffer buffer, int at) {
            return new Db(
                    buffer.getShort(at + 6) & 0xffff,
                    buffer.getLong(at + 8),
                    buffer.getLong(at + 16),
                    buffer.getLong(at + 24),
                    buffer.getLong(at + 32),
                    buffer.getLong(at + ROOT_AT));
        }

        public long pages() {
            return branchPages + leafPages + overflowPages;
        }
    }

    /** Returns both meta pages of an empty file, as LMDB writes them on a system with 4 KiB pages. */
    static byte[] emptyFile(long mapSize) {
        ByteBuffer file = ByteBuffer.allocate(2 * Pages.SIZE).order(ByteOrder.LITTLE_ENDIAN);
        for (int page = 0; page < 2; page++) {
            int at = page * Pages.SIZE;
            file.putLong(at, page);
            file.putShort(at + Pages.FLAGS_AT, META_PAGE);
            file.putInt(at + MAGIC_AT, MAGIC).putInt(at + MAGIC_AT + 4, VERSION);
            file.putLong(at + MAP_SIZE_AT, mapSize);
            file.putInt(at + FREE_AT, Pages.SIZE).putShort(at + FREE_AT + 4, INTEGER_KEYS);
            file.putLong(at + FREE_AT + Db.ROOT_AT, Db.NO_ROOT);
            file.putLong(at + MAIN_AT + Db.ROOT_AT, Db.NO_ROOT);
            file.putLong(at + LAST_PAGE_AT, 1);
        }
        return file.array();
    }

    /** Parses the start of a page. Returns null if it is not a meta page. */
    static @Nullable Meta read(ByteBuffer page) {
        ByteBuffer buffer = page.duplicate().order(ByteOrder.LITTLE_ENDIAN);
        if (buffer.limit() < LENGTH || buffer.getInt(MAGIC_AT) != MAGIC || buffer.getInt(MAGIC_AT + 4) != VERSION) {
            return null;
        }
        CRC32C crc = new CRC32C();
        crc.update(page.duplicate().position(MAGIC_AT).limit(LENGTH));
        return new Meta(
                buffer.getInt(FREE_AT),
                Db.read(buffer, FREE_AT),
                Db.read(buffer, MAIN_AT),
                buffer.getLong(LAST_PAGE_AT),
                buffer.getLong(TXN_AT),
                (int) crc.getValue());
    }
}
