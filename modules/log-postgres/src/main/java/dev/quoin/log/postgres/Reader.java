package dev.quoin.log.postgres;

import dev.quoin.api.log.LogBatch;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.log.postgres.connection.Database;
import dev.quoin.log.postgres.connection.Link;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/** Reads what lies behind a position, and listens while there is nothing. For one thread. */
final class Reader {
    /** The sizes are summed up without fetching records that are kept outside of their rows. */
    private static final String READ = """
            SELECT position, record FROM (
              SELECT position, record, sum(octet_length(record)) OVER (ORDER BY position) AS bytes
              FROM %s WHERE position > ? ORDER BY position LIMIT 1000) AS next
            WHERE bytes <= ? OR bytes = octet_length(record) ORDER BY position""";

    private static final String TAIL = "SELECT position FROM %s ORDER BY position DESC LIMIT 1";

    private final Database database;
    private final Link link;
    private final String read;
    private final String tail;
    private final Durability durability;
    private final int patienceMillis;

    Reader(Database database, Link link, LogTable table, Durability durability) {
        this.database = database;
        this.link = link;
        this.read = READ.formatted(table.name());
        this.tail = TAIL.formatted(table.name());
        this.durability = durability;
        // Half of it, so that a server that has vanished is noticed by the question that follows.
        this.patienceMillis = (int) database.patience().toMillis() / 2;
    }

    LogBatch read(long after, int maxBytes) throws SQLException {
        Connection connection = link.connection();
        while (true) {
            LogBatch found = find(connection, after, maxBytes);
            if (found == null) {
                requireTail(connection, after);
                // Notices of what was appended since the search above have arrived with its answer, or still come.
                connection.unwrap(PGConnection.class).getNotifications(patienceMillis);
            } else if (durability.confirm(connection)) {
                return found;
            } else {
                throw durability.unfit();
            }
        }
    }

    private @Nullable LogBatch find(Connection connection, long after, int maxBytes) throws SQLException {
        long first = after + 1;
        List<byte[]> records = new ArrayList<>();
        try (PreparedStatement search = connection.prepareStatement(read)) {
            search.setLong(1, after);
            search.setInt(2, maxBytes);
            try (ResultSet rows = search.executeQuery()) {
                while (rows.next()) {
                    byte[] record = rows.getBytes(2);
                    if (record.length == 0) {
                        records.clear();
                        first = rows.getLong(1) + 1;
                    } else {
                        first = records.isEmpty() ? rows.getLong(1) : first;
                        records.add(record);
                    }
                }
            }
        }
        return records.isEmpty() && first == after + 1 ? null : new LogBatch(first, records);
    }

    private void requireTail(Connection connection, long after) throws SQLException {
        try (PreparedStatement ask = connection.prepareStatement(tail);
                ResultSet row = ask.executeQuery()) {
            long last = row.next() ? row.getLong(1) : -1;
            if (last < after) {
                throw database.failure(
                        Reason.CORRUPT,
                        last < 0
                                ? "the log's table is empty: somebody has emptied it"
                                : "the log ends at " + last + " and held " + after + " before: it lost records");
            }
        }
    }
}
