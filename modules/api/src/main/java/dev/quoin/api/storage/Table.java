package dev.quoin.api.storage;

/**
 * A table of the store: an ordered map from byte strings to byte strings. Keys are compared lexicographically as
 * unsigned bytes, so a key sorts before any longer key that starts with it.
 *
 * @param ordinal the number by which a backend looks up its internal handle for the table; it may differ each time the
 *     store is opened
 * @param name the name that is recorded on disk, matching {@code [a-z_]+}
 * @param seldomRead whether records are written much more often than they are read. An engine may then defer work that
 *     only speeds up reads, and store large values separately.
 */
public record Table(int ordinal, String name, boolean seldomRead) {
    /** Creates a table whose records are read as often as they are written. */
    public Table(int ordinal, String name) {
        this(ordinal, name, false);
    }
}
