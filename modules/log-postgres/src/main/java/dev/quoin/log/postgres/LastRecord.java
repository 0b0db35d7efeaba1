package dev.quoin.log.postgres;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;

/**
 * A record that this process has read or appended, and that its member may therefore have applied. Records are unique,
 * so a copy of the log that has this one has all earlier ones too.
 */
@SuppressWarnings("ArrayRecordComponent") // The array is never modified, and instances are never compared.
record LastRecord(long position, byte[] record) {
    /** The row with which every log begins. */
    static final LastRecord NONE = new LastRecord(0, new byte[0]);

    private static final String FIND = "SELECT position, record FROM %s WHERE position >= ? ORDER BY position LIMIT 1";

    LastRecord later(LastRecord other) {
        return other.position >= position ? other : this;
    }

    /** The result of a search for the record. */
    enum Presence {
        FOUND,
        /** The table begins after the record, so it is a copy in which the member lags, or another cluster's log. */
        TRIMMED,
        MISSING
    }

    Presence findIn(Connection connection, LogTable table) throws SQLException {
        try (PreparedStatement find = connection.prepareStatement(FIND.formatted(table.name()))) {
            find.setLong(1, position);
            try (ResultSet row = find.executeQuery()) {
                if (!row.next()) {
                    return Presence.MISSING;
                }
                byte[] found = row.getBytes(2);
                if (position == 0 || row.getLong(1) == position && Arrays.equals(found, record)) {
                    return Presence.FOUND;
                }
                return row.getLong(1) > position || found.length == 0 ? Presence.TRIMMED : Presence.MISSING;
            }
        }
    }
}
