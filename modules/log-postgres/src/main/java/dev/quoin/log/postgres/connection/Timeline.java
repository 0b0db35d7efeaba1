package dev.quoin.log.postgres.connection;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * The branch of a database's history that a primary writes. Each promotion raises the number.
 *
 * @param system the system identifier, which a primary shares with its standbys
 */
public record Timeline(long system, long number) {
    /** The timeline of a server that does not reveal it. It is neither earlier nor later than any other. */
    static final Timeline UNKNOWN = new Timeline(0, 0);

    /** The name of a WAL file begins with its timeline. The control file has it only after the next checkpoint. */
    private static final String QUERY = """
            SELECT system_identifier, ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int8
            FROM pg_control_system()""";

    /** Returns the timeline of a primary. */
    public static Timeline of(Connection primary) throws SQLException {
        try (Statement statement = primary.createStatement();
                ResultSet row = statement.executeQuery(QUERY)) {
            row.next();
            return new Timeline(row.getLong(1), row.getLong(2));
        } catch (SQLException e) {
            if (SqlStates.isOutage(e)) {
                throw e;
            }
            // A managed service may withhold these functions.
            return UNKNOWN;
        }
    }
}
