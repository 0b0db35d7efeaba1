package dev.quoin.log.postgres;

import org.jspecify.annotations.Nullable;

/**
 * An appender's notification to all readers that a table is durable up to a position.
 *
 * @param table the table's OID, needed because same-named tables in different schemas share a channel
 */
record Announcement(long table, long position) {
    /** Parses the OID and the position. Returns null for any other payload, which signals only possible new records. */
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
