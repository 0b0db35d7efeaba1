package dev.quoin.log.postgres.connection;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * A connection to a server that was a primary when the connection was opened.
 *
 * @param server the server's start time in microseconds. It tells two servers from two names of one, which the timeline
 *     cannot, because standbys that are promoted separately get the same number
 * @param canCommit true if the server was then known to be able to acknowledge appends
 */
record Session(String host, Connection connection, Timeline timeline, long server, boolean canCommit) {
    private static final String ROLE =
            "SELECT current_setting('transaction_read_only'), (extract(epoch FROM pg_postmaster_start_time()) * 1e6)::int8";

    /** Connects to one host, and fails unless it is a primary. */
    static Session open(Database database, String host, String client, boolean oneCopy) throws SQLException {
        Connection connection = database.connect(host, client);
        // Ask the server, because a pooler may repeat the startup parameters that it cached before a promotion.
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(ROLE)) {
            if (!row.next() || !"off".equals(row.getString(1))) {
                throw SqlStates.unavailable("the server is a standby or read-only");
            }
            return new Session(
                    host,
                    connection,
                    Timeline.of(connection),
                    row.getLong(2),
                    oneCopy || Standbys.areConnected(connection));
        } catch (SQLException e) {
            connection.abort(Runnable::run);
            throw e;
        }
    }

    /** Closes the socket, which ends a blocked call. {@link Connection#close} would wait for that call. */
    void abort() {
        try {
            connection.abort(Runnable::run);
        } catch (SQLException e) {
            // The connection is discarded either way.
        }
    }
}
