package dev.quoin.log.postgres.connection;

import java.sql.SQLException;
import java.sql.SQLWarning;

/** Classifies failures by SQLSTATE. */
public final class SqlStates {
    private SqlStates() {}

    /** Returns true if the statement may have taken effect despite the failure. */
    public static boolean isUnsure(SQLException failure) {
        String state = failure.getSQLState();
        // Class 08 is a connection failure, and class 57 a server shutdown or other intervention.
        return state == null || state.startsWith("08") || state.startsWith("57");
    }

    /**
     * Returns true if a commit stopped waiting for its standbys. Checks the SQLSTATE, because the text is localized.
     */
    public static boolean isCancelledWait(SQLWarning warning) {
        return "01000".equals(warning.getSQLState());
    }

    /** Returns true if a retry may succeed without a configuration change. */
    public static boolean isTransient(SQLException failure) {
        // Class 53 is a lack of connections, memory or disk space.
        return isUnsure(failure) || String.valueOf(failure.getSQLState()).startsWith("53");
    }
}
