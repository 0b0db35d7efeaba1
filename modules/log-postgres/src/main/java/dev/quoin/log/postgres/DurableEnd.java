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
 * The last position that is known to be durable. It holds for one connection, because another one may lead to another
 * server. For one thread.
 */
final class DurableEnd {
    private static final String TAIL = "SELECT position, tableoid FROM %s ORDER BY position DESC LIMIT 1";

    private final Database database;
    private final Connection connection;
    private final Durability durability;
    private final String tail;
    private final int patienceMillis;
    private long table;
    private long position;
    /** True while the table may have records that nobody will announce. */
    private boolean doubtful = true;

    DurableEnd(Database database, Connection connection, LogTable table, Durability durability) {
        this.database = database;
        this.connection = connection;
        this.durability = durability;
        this.tail = TAIL.formatted(table.name());
        // Half of it, so that a server that has vanished is noticed by the question that follows.
        this.patienceMillis = (int) database.patience().toMillis() / 2;
    }

    boolean isOf(Connection other) {
        return connection.equals(other);
    }

    /** The table does not hold what was announced. */
    void forget() {
        position = 0;
        doubtful = true;
    }

    /** Waits until something behind a position is durable, and returns up to where. */
    long awaitBehind(long after) throws SQLException {
        // Without an end at this very position, records may have come and been announced long ago.
        doubtful |= position < after;
        while (position <= after) {
            if (doubtful) {
                confirm(after);
            } else {
                listen();
                if (position <= after && !doubtful) {
                    // The announcement is old. Another one overtook it, or the log has lost records.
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
        PGNotification[] heard = connection.unwrap(PGConnection.class).getNotifications(patienceMillis);
        doubtful = heard.length == 0;
        for (PGNotification notification : heard) {
            Announcement said = Announcement.parse(notification.getParameter());
            if (said != null && said.table() == table) {
                position = Math.max(position, said.position());
            } else {
                doubtful = true;
            }
        }
    }

    private long requireTail(long after) throws SQLException {
        try (PreparedStatement ask = connection.prepareStatement(tail);
                ResultSet row = ask.executeQuery()) {
            if (!row.next()) {
                throw database.failure(Reason.CORRUPT, "the log's table is empty: somebody has emptied it");
            }
            long last = row.getLong(1);
            if (last < after) {
                throw database.failure(
                        Reason.CORRUPT, "the log ends at " + last + " and held " + after + " before: it lost records");
            }
            table = row.getLong(2);
            return last;
        }
    }
}
