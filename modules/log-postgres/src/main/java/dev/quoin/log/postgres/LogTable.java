package dev.quoin.log.postgres;

import dev.quoin.api.config.ConfigException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The log's table.
 *
 * @param name the name of the table and of its notification channel
 */
record LogTable(String name) {
    /** Identifiers that need no quoting. PostgreSQL truncates longer names. */
    private static final Pattern NAME = Pattern.compile("[a-z_][a-z0-9_]{0,62}");

    private static final String LOCK = "SELECT pg_advisory_xact_lock(hashtextextended('%s', 0)), %s";

    /** The catalog shows a 64-bit advisory lock key as two halves. */
    private static final String TERMINATE_STALLED = """
            SELECT pg_terminate_backend(pid) FROM pg_locks JOIN pg_stat_activity USING (pid)
            WHERE locktype = 'advisory' AND granted AND objsubid = 1
              AND (classid::bigint << 32) | objid::bigint = hashtextextended('%s', 0)
              AND datname = current_database() AND usename = current_user
              AND wait_event_type = 'Client' AND xact_start < now() - interval '%d seconds'""";

    /**
     * The SQL that creates the table. Records are not compressed, because they may be encrypted and each member reads
     * them only once. Records that fit in one page are stored inline. Autovacuum starts after a fixed number of dead
     * rows, regardless of table size.
     */
    private static final String CREATE = """
            BEGIN;
            %2$s;
            CREATE TABLE IF NOT EXISTS %1$s (position bigint PRIMARY KEY, record bytea NOT NULL) WITH (
              toast_tuple_target = 8160,
              autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 10000,
              toast.autovacuum_vacuum_scale_factor = 0, toast.autovacuum_vacuum_threshold = 10000);
            ALTER TABLE %1$s ALTER record SET STORAGE EXTERNAL;
            INSERT INTO %1$s SELECT 0, ''::bytea WHERE NOT EXISTS (SELECT FROM %1$s);
            COMMIT""";

    /**
     * Validates the name.
     *
     * @throws ConfigException if it is not a plain SQL identifier
     */
    LogTable {
        if (!NAME.matcher(name).matches()) {
            throw new ConfigException(
                    "--postgres-table is not a name of up to 63 lower-case letters, digits and _: " + name);
        }
    }

    /**
     * Returns the statement that takes the log's advisory lock until the transaction ends. The transaction commits
     * without waiting, so that it holds the lock only briefly.
     */
    String lock() {
        return LOCK.formatted(name, Durability.NO_WAIT);
    }

    /**
     * Terminates a session that holds the log's lock but is waiting for input from its client. Without this, a member
     * that freezes in the middle of an append would block all other members. TCP keepalives do not detect the frozen
     * member, because its kernel still answers them. Terminating the session is safe at any time: its transaction is
     * rolled back, and its append was not acknowledged.
     *
     * @param seconds the minimum age of the session's transaction
     */
    void terminateStalledLockHolder(Connection connection, long seconds) throws SQLException {
        try (Statement terminate = connection.createStatement()) {
            terminate.execute(String.format(Locale.ROOT, TERMINATE_STALLED, name, seconds));
        }
    }

    /** Returns an SQL expression for the OID of the table that has the name now. */
    String oid() {
        return "to_regclass('" + name + "')::oid::bigint";
    }

    /** Returns the table's size on disk, including its index and its dead rows. */
    long bytes(Connection connection) throws SQLException {
        try (PreparedStatement size = connection.prepareStatement("SELECT pg_total_relation_size(to_regclass(?))")) {
            size.setString(1, name);
            try (ResultSet row = size.executeQuery()) {
                return row.next() ? row.getLong(1) : 0;
            }
        }
    }

    /** Creates the table if it does not exist. An existing table is left unchanged, even if it was emptied. */
    void create(Connection connection) throws SQLException {
        try (PreparedStatement there = connection.prepareStatement("SELECT to_regclass(?) IS NOT NULL")) {
            there.setString(1, name);
            try (ResultSet row = there.executeQuery()) {
                if (row.next() && row.getBoolean(1)) {
                    return;
                }
            }
        }
        try (Statement create = connection.createStatement()) {
            create.execute(CREATE.formatted(name, lock()));
        }
    }
}
