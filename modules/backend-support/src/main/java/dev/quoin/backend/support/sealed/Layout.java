package dev.quoin.backend.support.sealed;

import dev.quoin.api.storage.Table;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The tables and keys that the encrypted store uses in the underlying backend. */
final class Layout {
    /** Encrypted pages, keyed by page number. */
    static final Table PAGES = new Table(0, "pages");
    /** The encryption keys, the tree roots, and the lists of freed pages. */
    static final Table STATE = new Table(1, "state");

    static final List<Table> TABLES = List.of(PAGES, STATE);

    static final byte[] KEYS = "keys".getBytes(StandardCharsets.US_ASCII);
    static final byte[] ROOTS = "roots".getBytes(StandardCharsets.US_ASCII);

    /**
     * The position that is passed to the cipher to encrypt and authenticate the tree roots. A page uses its page number
     * as its position, but the roots are not a page. No page has this number.
     */
    static final long ROOTS_POSITION = 0;

    private static final byte FREED = 'f';

    private Layout() {}

    /** Returns the key of the list of pages that the given state freed. */
    static byte[] freed(long sequence) {
        return ByteBuffer.allocate(1 + Long.BYTES).put(FREED).putLong(sequence).array();
    }

    static byte[] afterFreed() {
        return new byte[] {FREED + 1};
    }
}
