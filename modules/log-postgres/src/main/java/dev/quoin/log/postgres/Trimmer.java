package dev.quoin.log.postgres;

import dev.quoin.log.postgres.connection.Link;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** Deletes records in small batches, so that appends are not delayed for long. */
final class Trimmer {
    private static final int ROWS = 10_000;

    /**
     * The query for the range of rows to trim. It runs only once per trim, because finding the first row means scanning
     * past dead rows that have not been vacuumed yet.
     */
    private static final String BOUNDS = """
            SELECT (SELECT position FROM %1$s ORDER BY position LIMIT 1),
              least(?, (SELECT position FROM %1$s ORDER BY position DESC LIMIT 1))""";

    private static final String REMOVE = "DELETE FROM %s WHERE position >= ? AND position < ?";

    /** Empties a record to mark that the log begins after it. */
    private static final String MARK = "UPDATE %s SET record = '' WHERE position = ? AND record <> ''";

    private final Link link;
    private final LogTable table;

    Trimmer(Link link, LogTable table) {
        this.link = link;
        this.table = table;
    }

    /**
     * The remaining work of a trim: delete the rows from {@code first} (inclusive) to {@code upTo} (exclusive), then
     * empty the record at {@code upTo} to mark the start of the log.
     */
    record Rest(long first, long upTo) {
        private static final Rest NOTHING = new Rest(1, 0);

        boolean isNothing() {
            return first > upTo;
        }
    }

    /** Returns the range of rows to trim. */
    Rest begin(long upTo) throws SQLException {
        try (PreparedStatement bounds = link.connection().prepareStatement(BOUNDS.formatted(table.name()))) {
            bounds.setLong(1, upTo);
            try (ResultSet row = bounds.executeQuery()) {
                row.next();
                long first = row.getLong(1);
                return row.wasNull() ? Rest.NOTHING : new Rest(first, row.getLong(2));
            }
        }
    }

    /** Deletes the next batch of rows. */
    Rest deleteBatch(Rest rest) throws SQLException {
        long next = Math.min(rest.first + ROWS, rest.upTo);
        Connection connection = link.connection();
        try (PreparedStatement remove = connection.prepareStatement(withoutWait(REMOVE.formatted(table.name())))) {
            remove.setLong(1, rest.first);
            remove.setLong(2, next);
            remove.execute();
        }
        if (next < rest.upTo) {
            return new Rest(next, rest.upTo);
        }
        try (PreparedStatement mark = connection.prepareStatement(withoutWait(MARK.formatted(table.name())))) {
            mark.setLong(1, next);
            mark.execute();
        }
        return Rest.NOTHING;
    }

    /** A lost trim is harmless, so it must not delay appends by waiting for a standby. */
    private static String withoutWait(String statement) {
        return "BEGIN; SELECT " + Durability.NO_WAIT + "; " + statement + "; COMMIT";
    }
}
