package dev.quoin.backend.support.sealed;

/**
 * The root of a table's tree.
 *
 * @param page the root page number, or 0 if the table is empty
 * @param height the number of pages on the path from the root to a record
 */
record Root(long page, int height) {
    static final Root EMPTY = new Root(0, 0);

    boolean isEmpty() {
        return height == 0;
    }
}
