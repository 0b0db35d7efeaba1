package dev.quoin.benchmarks.http2;

/** Inspects HPACK blocks (RFC 7541) without decoding them. */
final class HeaderBlocks {
    private static final int INDEXED_FIELD = 0x80;
    private static final int MULTI_BYTE_INDEX = 0xFF;

    private HeaderBlocks() {}

    /**
     * Returns true if every byte of the block is a reference to an HPACK table entry. Such a block does not change the
     * table, so the block can be reused.
     */
    static boolean isReferencesOnly(byte[] block) {
        for (byte b : block) {
            int field = b & 0xFF;
            if (field < INDEXED_FIELD || field == MULTI_BYTE_INDEX) {
                return false;
            }
        }
        return true;
    }
}
