package dev.quoin.log.postgres;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.log.postgres.connection.Database;
import dev.quoin.log.postgres.connection.SqlStates;
import dev.quoin.log.postgres.connection.Standbys;
import dev.quoin.log.postgres.connection.WriteTimeout;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;

/** Checks that the database is configured for durable commits, and waits for commits to become durable. */
final class Durability {
    /**
     * The SQL expression that lets the current transaction commit without waiting for the disk or a standby. It is not
     * a session setting, so that no other client of a pooler can inherit it.
     */
    static final String NO_WAIT = "set_config('synchronous_commit', 'off', true)";

    /**
     * The SQL expression with which a transaction that adds rows discards the session's last confirmation. With the
     * driver's simple query mode, statements still run after an error, and would otherwise take that one for a proof.
     */
    static final String UNCONFIRMED = "set_config('quoin.lsn', '0/0', false)";

    /**
     * The SQL that waits until earlier commits are durable. A commit waits only if its transaction has written to the
     * WAL, so the SQL emits a logical message to create a WAL record. The wait also ends if an operator removes the
     * standbys from the settings, so the SQL checks the durability settings again after the commit. The position 0/0
     * stands for a message that was not emitted.
     */
    private static final String CONFIRM = """
            BEGIN;
            SELECT %1$s, set_config('synchronous_commit', 'on', true),
              set_config('quoin.lsn',
                CASE WHEN %4$s AND %1$s THEN pg_logical_emit_message(true, 'quoin', '')::text ELSE '0/0' END, false);
            COMMIT;
            SELECT %1$s, %2$s,
              CASE WHEN current_setting('quoin.lsn') <> '0/0' AND %1$s AND %3$s THEN %5$s ELSE false END""";

    /**
     * The SQL condition that the required standbys have flushed the logical message from {@link #CONFIRM}. A successful
     * commit does not prove this: its wait can be canceled, and after a synchronous standby is configured, commits do
     * not wait for it until the checkpointer has seen the new setting. The condition avoids the view
     * {@code pg_stat_replication}, which scans all sessions.
     */
    private static final String PROVEN = Standbys.REQUIRED + """
             <= (SELECT count(*) FROM pg_stat_get_wal_senders()
              WHERE sync_state IN ('sync', 'quorum') AND flush_lsn >= current_setting('quoin.lsn')::pg_lsn)""";

    /**
     * If the user lacks the role {@code pg_read_all_stats}, the standbys' columns are null. This condition then checks
     * only that a standby is connected.
     */
    private static final String REPLICATED =
            "(EXISTS (SELECT FROM pg_stat_get_wal_senders() WHERE state IS NULL) OR " + PROVEN + ")";

    private static final String HAS_NO_STANDBYS = "current_setting('synchronous_standby_names') = ''";

    /**
     * The SQL condition that members can verify each commit on the standbys. {@code *} also counts pg_basebackup as a
     * standby, and without the role a commit may not have waited at all.
     */
    private static final String VERIFIABLE = "strpos(current_setting('synchronous_standby_names'), '*') = 0"
            + " AND pg_has_role('pg_read_all_stats', 'USAGE')";

    private static final String UNVERIFIABLE = "synchronous_standby_names has * instead of names, or the user lacks"
            + " the role pg_read_all_stats; set --postgres-unverified-standbys to accept that a failover may lose writes";

    private final Database database;
    private final boolean oneCopy;
    private final boolean verifies;
    private final String condition;
    private final String confirm;

    /**
     * Creates the checks for a database.
     *
     * @param oneCopy whether the operator accepts a database without synchronous standbys
     * @param unverified whether the operator accepts standbys whose positions the members cannot verify
     */
    Durability(Database database, boolean oneCopy, boolean unverified) {
        this.database = database;
        this.oneCopy = oneCopy;
        this.verifies = !oneCopy && !unverified;
        String synced = "current_setting('fsync') = 'on'";
        String replicating =
                "current_setting('max_wal_senders') <> '0' AND current_setting('synchronous_standby_names') <> ''";
        condition =
                oneCopy ? synced : "(" + synced + " AND " + replicating + (verifies ? " AND " + VERIFIABLE : "") + ")";
        confirm = confirmation("true", "true");
    }

    /**
     * Returns the statements that wait until all earlier commits are durable. {@link #requireConfirmed} reads their
     * results.
     *
     * @param isNeeded an SQL condition; if it is false, nothing waits
     * @param ifProven an SQL condition that the server evaluates only if it can prove durability by itself
     */
    String confirmation(String isNeeded, String ifProven) {
        return oneCopy
                ? CONFIRM.formatted(condition, "true", HAS_NO_STANDBYS, isNeeded, ifProven)
                : CONFIRM.formatted(condition, REPLICATED, PROVEN, isNeeded, ifProven);
    }

    /**
     * Returns an SQL condition that is true if the database is configured for durable commits. Each statement must
     * include it, because the settings can change while a connection is open.
     */
    String condition() {
        return condition;
    }

    /** Returns the error for a database that is not configured for durable commits. */
    ClusterException unfit() {
        return unfit(Reason.UNSUPPORTED);
    }

    private ClusterException unfit(Reason reason) {
        String why = oneCopy
                ? "fsync is off"
                : "fsync is off, max_wal_senders is 0, or synchronous_standby_names is empty;"
                        + " set --postgres-one-copy to accept a single copy";
        return database.failure(
                reason, "it may lose committed records: " + why + (verifies ? "; or " + UNVERIFIABLE : ""));
    }

    /**
     * Checks that the database is currently configured for durable commits.
     *
     * @throws ClusterException if it is not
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
            WriteTimeout.execute(statement, 0, database.timeout());
            requireConfirmed(statement, unsure);
        }
    }

    /**
     * Checks the results of a {@link #confirmation}, whose first result must be the current one.
     *
     * @return true if the server has proved durability by itself, and the condition for that case was true
     * @throws ClusterException with the given reason, if durability was not confirmed
     */
    boolean requireConfirmed(PreparedStatement statement, Reason unsure) throws SQLException {
        statement.getMoreResults();
        boolean before = holds(statement);
        statement.getMoreResults();
        statement.getMoreResults();
        try (ResultSet after = statement.getResultSet()) {
            if (!before || !after.next() || !after.getBoolean(1)) {
                throw unfit(unsure);
            }
            if (after.getBoolean(3)) {
                // A warning may then concern the notification queue, and has the same code as a cancelled wait.
                return true;
            }
            // If the wait for a standby is cancelled, the commit still succeeds, and PostgreSQL only issues a warning.
            for (SQLWarning said = statement.getWarnings(); said != null; said = said.getNextWarning()) {
                if (SqlStates.isCancelledWait(said)) {
                    throw database.failure(unsure, "it did not wait for a standby: " + said.getMessage());
                }
            }
            if (!after.getBoolean(2)) {
                throw database.failure(unsure, "it did not wait for a standby: too few have confirmed the commit");
            }
            return false;
        }
    }

    private static boolean holds(PreparedStatement statement) throws SQLException {
        try (ResultSet row = statement.getResultSet()) {
            return row.next() && row.getBoolean(1);
        }
    }
}
