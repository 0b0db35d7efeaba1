package dev.quoin.log.postgres;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * The last statement of an append, which returns the rows between an anchor and the new records, unless they are many
 * or large. It runs without the log's lock, which a slow client would otherwise hold while it receives the rows.
 */
final class Gap {
    private static final String QUERY = """
            SELECT position, record FROM (
              SELECT position, record, sum(octet_length(record)) OVER () AS bytes FROM (
                SELECT position, record FROM %1$s WHERE position > ? AND %2$s = ? AND position <= (
                  SELECT tail FROM (SELECT nullif(split_part(%3$s, ' ', 2), '')::bigint - ? AS tail) AS batch
                  WHERE tail - 48 <= ?)
                ORDER BY position LIMIT 48) AS gap) AS sized
            WHERE bytes <= 131072 ORDER BY position""";

    private Gap() {}

    /** Returns the query, given an SQL expression for the append's {@link Announcement}. */
    static String query(LogTable table, String announcement) {
        return QUERY.formatted(table.name(), table.oid(), announcement);
    }

    /** Sets the query's parameters, which begin at an index. */
    static void bind(PreparedStatement statement, int index, long anchor, long tableOid, int appended)
            throws SQLException {
        statement.setLong(index, anchor);
        statement.setLong(index + 1, tableOid);
        statement.setLong(index + 2, appended);
        statement.setLong(index + 3, anchor);
    }

    /** Returns the consecutive records that end at a position. A concurrent trim may have removed the first ones. */
    static List<byte[]> read(PreparedStatement statement, long end) throws SQLException {
        List<byte[]> records = new ArrayList<>();
        long last = 0;
        try (ResultSet rows = statement.getResultSet()) {
            while (rows.next()) {
                byte[] record = rows.getBytes(2);
                if (rows.getLong(1) != last + 1 || record.length == 0) {
                    records.clear();
                }
                if (record.length > 0) {
                    records.add(record);
                }
                last = rows.getLong(1);
            }
        }
        return last == end ? records : List.of();
    }
}
