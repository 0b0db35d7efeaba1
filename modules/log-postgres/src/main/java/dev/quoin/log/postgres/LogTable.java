package dev.quoin.log.postgres;

import dev.quoin.api.config.ConfigException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.regex.Pattern;

/**
 * The table of a log.
 *
 * @param name its name, which is also that of the channel on which readers hear of appends
 */
record LogTable(String name) {
    /** What needs no quotes. PostgreSQL cuts longer names. */
    private static final Pattern NAME = Pattern.compile("[a-z_][a-z0-9_]{0,62}");

    private static final String LOCK = "SELECT pg_advisory_xact_lock(hashtextextended('%s', 0))";

    /**
     * Records are kept as they are, because they may be encrypted and are read once by each member. Those of up to a
     * page stay in their row. Vacuum comes after a number of rows that does not grow with the table.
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
     * Checks the name.
     *
     * @throws ConfigException when SQL would not take it as it is
     */
    LogTable {
        if (!NAME.matcher(name).matches()) {
            throw new ConfigException(
                    "--postgres-table is not a name of up to 63 lower-case letters, digits and _: " + name);
        }
    }

    /** Ends with the transaction. */
    String lock() {
        return LOCK.formatted(name);
    }

    /** Makes the table where there is none. One that is there stays as it is, also when somebody has emptied it. */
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
