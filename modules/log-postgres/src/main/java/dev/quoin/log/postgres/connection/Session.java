package dev.quoin.log.postgres.connection;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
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

    /** The second column is true if the user lacks {@code pg_read_all_stats}. The first then counts all WAL senders. */
    private static final String HAS_STANDBYS = """
            SELECT wanted <> '' AND coalesce(substring(wanted, '^ *(?:any|first)? *([0-9]+) *[(]')::int, 1) <= (
              SELECT count(*) FROM pg_stat_get_wal_senders()
              WHERE state IS NULL OR state = 'streaming' AND sync_priority > 0),
              EXISTS (SELECT FROM pg_stat_get_wal_senders() WHERE state IS NULL)
            FROM (SELECT lower(current_setting('synchronous_standby_names')) AS wanted) AS settings""";

    /** A commit that waits for the synchronous standbys, and writes no rows. */
    private static final String PROBE = """
            BEGIN;
            SET LOCAL synchronous_commit = on;
            SET LOCAL client_min_messages = warning;
            SELECT pg_logical_emit_message(true, 'quoin', '');
            COMMIT""";

    private static final int PROBE_SECONDS = 1;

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
                    oneCopy || hasSynchronousStandbys(connection));
        } catch (SQLException e) {
            connection.abort(Runnable::run);
            throw e;
        }
    }

    /** Returns true if commits wait for standbys, and enough of those are connected. */
    static boolean hasSynchronousStandbys(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(HAS_STANDBYS)) {
            return row.next() && row.getBoolean(1) && (!row.getBoolean(2) || confirmsCommit(connection));
        }
    }

    private static boolean confirmsCommit(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(PROBE_SECONDS);
            statement.execute(PROBE);
            // If the timeout cancels the wait, the commit succeeds with a warning.
            for (SQLWarning warning = statement.getWarnings(); warning != null; warning = warning.getNextWarning()) {
                if (SqlStates.isCancelledWait(warning)) {
                    return false;
                }
            }
            return true;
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
