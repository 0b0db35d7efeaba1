package dev.quoin.log.postgres.connection;

import java.net.SocketTimeoutException;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLWarning;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/** Classifies failures by SQLSTATE. */
public final class SqlStates {
    /**
     * The errors with which PostgreSQL refuses a statement before it commits: a lock timeout, a read-only transaction,
     * a missing privilege and a missing table. A full disk is not among them, because it can also stop the server
     * during a commit.
     */
    private static final Set<String> REFUSALS = Set.of("55P03", "25006", "42501", "42P01");

    private SqlStates() {}

    /**
     * Returns true if it is certain that the transaction in which the error occurred did not commit. Any other error
     * may come from a proxy that has lost the response to the commit, as Pgpool-II's XX000 does.
     */
    public static boolean isRefusal(SQLException failure) {
        return REFUSALS.contains(String.valueOf(failure.getSQLState()));
    }

    /** Returns true for the errors of a notification: a missing privilege, a full queue and a lock timeout. */
    public static boolean mayComeFromNotification(SQLException failure) {
        return Set.of("42501", "54000", "55P03").contains(String.valueOf(failure.getSQLState()));
    }

    /**
     * Returns true if a commit stopped waiting for its standbys. Checks the SQLSTATE, because the text is localized.
     */
    public static boolean isCancelledWait(SQLWarning warning) {
        return "01000".equals(warning.getSQLState());
    }

    /** Returns true if the server did not respond in time. */
    static boolean isTimeout(SQLException failure) {
        return failure instanceof SQLTimeoutException || failure.getCause() instanceof SocketTimeoutException;
    }

    /** Returns the transient failure of a connection to a server that cannot store the log now. */
    static SQLException unavailable(String message) {
        return new SQLException(message, "08001");
    }

    /** Combines the failures of all hosts into one exception, which is transient only if every failure is transient. */
    static SQLException combine(Map<String, SQLException> failures) {
        SQLException decisive = failures.values().stream()
                .min(Comparator.comparing(SqlStates::isTransient))
                .orElseThrow();
        if (failures.size() == 1) {
            return decisive;
        }
        StringJoiner message = new StringJoiner("; ");
        failures.forEach((host, failure) -> message.add(host + ": " + firstLine(failure)));
        return new SQLException(message.toString(), decisive.getSQLState(), decisive);
    }

    static String firstLine(SQLException failure) {
        return String.valueOf(failure.getMessage()).lines().findFirst().orElse("no response");
    }

    /** Returns true if a retry may succeed without a configuration change. Pgpool-II reports a lost server as XX000. */
    public static boolean isTransient(SQLException failure) {
        return isOutage(failure) || "XX000".equals(failure.getSQLState());
    }

    /** Returns true if the server is unreachable or lacks resources. */
    static boolean isOutage(SQLException failure) {
        String state = failure.getSQLState();
        // Class 08 is a connection failure, class 53 a lack of connections, memory or disk space, and class 57 a server
        // shutdown or other intervention.
        return state == null || state.startsWith("08") || state.startsWith("53") || state.startsWith("57");
    }
}
