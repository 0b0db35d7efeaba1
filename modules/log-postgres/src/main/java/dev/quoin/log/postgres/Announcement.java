package dev.quoin.log.postgres;

import org.jspecify.annotations.Nullable;

/**
 * An appender's notification to all readers that a table is durable up to a position.
 *
 * @param table the table's OID, needed because same-named tables in different schemas share a channel
 */
record Announcement(long table, long position) {
    /**
     * The notification payload which signals that there may be new records, without confirming that they are durable.
     */
    static final String UNCONFIRMED = "";

    String payload() {
        return table + " " + position;
    }

    /** Parses a notification payload. Returns null if it does not confirm a position. */
    static @Nullable Announcement parse(String payload) {
        int blank = payload.indexOf(' ');
        try {
            return blank < 0
                    ? null
                    : new Announcement(
                            Long.parseLong(payload, 0, blank, 10),
                            Long.parseLong(payload, blank + 1, payload.length(), 10));
        } catch (NumberFormatException foreign) {
            return null;
        }
    }
}
