package dev.quoin.log.postgres;

import org.jspecify.annotations.Nullable;

/**
 * The notification by which an appender tells all readers that a table is durable up to a position.
 *
 * @param table its OID. Tables of one name in several schemas share their channel
 */
record Announcement(long table, long position) {
    /** Says that there may be records, and nothing about their safety. */
    static final String UNCONFIRMED = "";

    String payload() {
        return table + " " + position;
    }

    /** Returns null for a notification that promises nothing. */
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
