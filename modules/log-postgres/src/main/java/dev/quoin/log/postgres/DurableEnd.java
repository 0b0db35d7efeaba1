package dev.quoin.log.postgres;

import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.log.postgres.connection.Database;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;

/**
 * The last position known to be durable. The position is valid for one connection only, because a new connection might
 * reach a different server. Not thread-safe.
 */
final class DurableEnd {
    private static final String TAIL = "SELECT position, tableoid, %s FROM %s ORDER BY position DESC LIMIT 1";

    private final Database database;
    private final Connection connection;
    private final LogIdentity identity;
    private final Durability durability;
    private final String tail;
    private final int timeoutMillis;
    private long table;
    private long position;
    /** True if the table may have records for which no announcement will arrive, so that the table must be queried. */
    private boolean doubtful = true;

    DurableEnd(Database database, Connection connection, LogTable table, LogIdentity identity, Durability durability) {
        this.database = database;
        this.connection = connection;
        this.identity = identity;
        this.durability = durability;
        this.tail = TAIL.formatted(table.oid(), table.name());
        // Wait for notifications for only half the timeout, so that the query after the wait can detect a dead server
        // in time.
        this.timeoutMillis = (int) database.timeout().toMillis() / 2;
    }

    boolean isOf(Connection other) {
        return connection.equals(other);
    }

    /** Resets the position. Called if the table does not contain the records that were announced. */
    void forget() {
        position = 0;
        doubtful = true;
    }

    /** Waits until a record after the given position is durable, and returns the last durable position. */
    long awaitAfter(long after) throws SQLException {
        // If the known end is before the requested position, later records may have been announced long ago, so query
        // the table instead of waiting.
        doubtful |= position < after;
        while (position <= after) {
            if (doubtful) {
                confirm(after);
            } else {
                listen();
                if (position <= after && !doubtful) {
                    // The announcement is stale: a newer one overtook it, or the log has lost records.
                    requireTail(after);
                }
            }
        }
        return position;
    }

    private void confirm(long after) throws SQLException {
        long last = requireTail(after);
        if (last > after) {
            durability.confirm(connection, Reason.IO);
        }
        position = last;
        doubtful = false;
    }

    private void listen() throws SQLException {
        PGNotification[] notifications = connection.unwrap(PGConnection.class).getNotifications(timeoutMillis);
        doubtful = notifications.length == 0;
        for (PGNotification notification : notifications) {
            Announcement announcement = Announcement.parse(notification.getParameter());
            if (announcement != null && announcement.table() == table) {
                position = Math.max(position, announcement.position());
            } else {
                doubtful = true;
            }
        }
    }

    private long requireTail(long after) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(tail);
                ResultSet row = query.executeQuery()) {
            if (!row.next()) {
                throw database.failure(Reason.CORRUPT, "the log's table is empty: its rows were deleted externally");
            }
            long last = row.getLong(1);
            if (last < after) {
                // A former primary is short too, but it lacks the standbys to commit.
                durability.confirm(connection, Reason.IO);
                throw database.failure(
                        Reason.CORRUPT, "the log ends at " + last + " and held " + after + " before: it lost records");
            }
            identity.requireTable(connection, row.getLong(3));
            table = row.getLong(2);
            return last;
        }
    }
}
