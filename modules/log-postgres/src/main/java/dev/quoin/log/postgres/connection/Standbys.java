package dev.quoin.log.postgres.connection;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;

/** Queries about a primary's synchronous standbys. */
public final class Standbys {
    /** The SQL expression for the number of standbys that a commit waits for, if the setting names any. */
    public static final String REQUIRED = """
            coalesce(substring(lower(current_setting('synchronous_standby_names')),
              '^[[:space:]]*(?:any|first)?[[:space:]]*([0-9]+)[[:space:]]*[(]')::int, 1)""";

    /** The second column is true if the user lacks {@code pg_read_all_stats}. The first then counts all WAL senders. */
    private static final String HAS_STANDBYS = """
            SELECT current_setting('synchronous_standby_names') <> '' AND %s <= (
              SELECT count(*) FROM pg_stat_get_wal_senders()
              WHERE state IS NULL OR state = 'streaming' AND sync_priority > 0),
              EXISTS (SELECT FROM pg_stat_get_wal_senders() WHERE state IS NULL)""".formatted(REQUIRED);

    /** A commit that waits for the synchronous standbys, and writes no rows. */
    private static final String PROBE = """
            BEGIN;
            SET LOCAL synchronous_commit = on;
            SET LOCAL client_min_messages = warning;
            SELECT pg_logical_emit_message(true, 'quoin', '');
            COMMIT""";

    private static final int PROBE_SECONDS = 1;

    private Standbys() {}

    /** Returns true if commits wait for standbys, and enough of those are connected. */
    static boolean areConnected(Connection connection) throws SQLException {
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
}
