package dev.quoin.log.postgres;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.log.postgres.connection.Database;
import dev.quoin.log.postgres.connection.SqlStates;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;

/** Checks that the database is configured for durable commits, and waits for commits to become durable. */
final class Durability {
    /**
     * The message writes a WAL record, without which the commit would not wait. The condition is checked again
     * afterwards, because removing the standbys from the settings also ends the wait.
     */
    private static final String CONFIRM = """
            BEGIN;
            SELECT %1$s, set_config('synchronous_commit', 'on', true),
              set_config('quoin.lsn', pg_logical_emit_message(true, 'quoin', '')::text, false);
            COMMIT;
            SELECT %1$s, %2$s""";

    /**
     * Checks that a standby has flushed the message. After a standby is named, commits start to wait only once the
     * checkpointer has seen the setting. Without the role {@code pg_read_all_stats} the columns are null, and this
     * checks only that a standby is connected. The view {@code pg_stat_replication} would also scan all sessions.
     */
    private static final String REPLICATED = """
            EXISTS (SELECT FROM pg_stat_get_wal_senders()
              WHERE state IS NULL OR sync_priority > 0 AND flush_lsn >= current_setting('quoin.lsn')::pg_lsn)""";

    private final Database database;
    private final boolean oneCopy;
    private final String condition;
    private final String confirm;

    /**
     * Creates the checks for a database.
     *
     * @param oneCopy whether the operator accepts a database without synchronous standbys
     */
    Durability(Database database, boolean oneCopy) {
        this.database = database;
        this.oneCopy = oneCopy;
        String synced = "current_setting('fsync') = 'on'";
        String replicating =
                "current_setting('max_wal_senders') <> '0' AND current_setting('synchronous_standby_names') <> ''";
        condition = oneCopy ? synced : "(" + synced + " AND " + replicating + ")";
        confirm = CONFIRM.formatted(condition, oneCopy ? "true" : REPLICATED);
    }

    /**
     * Returns the condition in SQL. It belongs to each statement, because settings change while connections are open.
     */
    String condition() {
        return condition;
    }

    /** Returns the error for a database that does not meet the condition. */
    ClusterException unfit() {
        return unfit(Reason.UNSUPPORTED);
    }

    private ClusterException unfit(Reason reason) {
        String why = oneCopy
                ? "fsync is off"
                : "fsync is off, max_wal_senders is 0, or synchronous_standby_names is empty;"
                        + " set --postgres-one-copy to accept a single copy";
        return database.failure(reason, "it may lose committed records: " + why);
    }

    /**
     * Checks the condition once.
     *
     * @throws ClusterException if it does not hold
     */
    void require(Connection connection) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement("SELECT " + condition)) {
            statement.execute();
            if (!holds(statement)) {
                throw unfit();
            }
        }
    }

    /**
     * Waits until all earlier commits are durable, including on the synchronous standbys. Aborting the wait is safe,
     * because this transaction writes no rows.
     *
     * @throws ClusterException with the given reason, if durability could not be confirmed
     */
    void confirm(Connection connection, Reason unsure) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(confirm)) {
            statement.execute();
            statement.getMoreResults();
            boolean before = holds(statement);
            statement.getMoreResults();
            statement.getMoreResults();
            boolean replicated;
            try (ResultSet after = statement.getResultSet()) {
                if (!before || !after.next() || !after.getBoolean(1)) {
                    throw unfit(unsure);
                }
                replicated = after.getBoolean(2);
            }
            // A commit whose wait is cancelled succeeds, with a warning.
            for (SQLWarning said = statement.getWarnings(); said != null; said = said.getNextWarning()) {
                if (SqlStates.isCancelledWait(said)) {
                    throw database.failure(unsure, "it did not wait for a standby: " + said.getMessage());
                }
            }
            if (!replicated) {
                throw database.failure(unsure, "it did not wait for a standby: none has confirmed the commit");
            }
        }
    }

    private static boolean holds(PreparedStatement statement) throws SQLException {
        try (ResultSet row = statement.getResultSet()) {
            return row.next() && row.getBoolean(1);
        }
    }
}
