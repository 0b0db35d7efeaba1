package dev.quoin.log.postgres.connection;

import java.sql.SQLException;
import java.sql.SQLWarning;

/** What the codes of SQL say about a failure. */
public final class SqlStates {
    private SqlStates() {}

    /** Whether the statement may have had its effect all the same, because nobody said that it had none. */
    public static boolean isUnsure(SQLException failure) {
        String state = failure.getSQLState();
        // 08 stands for broken connections, 57 for servers that end.
        return state == null || state.startsWith("08") || state.startsWith("57");
    }

    /** Recognises a commit that has ended without its standbys. The text would depend on the server's language. */
    public static boolean isCancelledWait(SQLWarning warning) {
        return "01000".equals(warning.getSQLState());
    }

    /** Whether the same may work later, without a change of the configuration. */
    public static boolean mayPass(SQLException failure) {
        // 53 stands for a lack of connections, memory or space.
        return isUnsure(failure) || String.valueOf(failure.getSQLState()).startsWith("53");
    }
}
