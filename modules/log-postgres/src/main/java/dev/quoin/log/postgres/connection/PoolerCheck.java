package dev.quoin.log.postgres.connection;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.postgresql.PGConnection;

/**
 * Detects a pooler in transaction mode. Thread-safe.
 *
 * <p>Such a pooler is unsafe. An append commits its rows without waiting, and confirms their durability in a second
 * transaction. If the server crashes or fails over between the two, only the broken connection reveals the loss, but
 * the pooler keeps that connection open.
 */
public final class PoolerCheck {
    /** A busy pool can return the same processes by chance, so the comparison is repeated. */
    private static final int ROUNDS = 3;

    private final Database database;

    /** Creates the check for all links of a log. */
    public PoolerCheck(Database database) {
        this.database = database;
    }

    /**
     * Checks that a new connection has its own server process. No result is cached, because a pooler can change its
     * mode. This must precede the session settings, which a pooler would pass on to its other clients.
     *
     * @throws ClusterException if a pooler shares the process
     */
    void require(Session session, String client) throws SQLException {
        if (isShared(session, client)) {
            throw database.failure(
                    Reason.UNSUPPORTED,
                    "it may lose committed records: a pooler shares its sessions; set pool_mode=session");
        }
    }

    /** A transaction pooler either moves one client between server processes, or gives two clients the same one. */
    private boolean isShared(Session session, String client) throws SQLException {
        Connection own = session.connection();
        try (Statement statement = own.createStatement()) {
            // Some proxies reserve a session for a client only after it changes a setting.
            statement.execute("SET quoin.session = on; RESET quoin.session");
        }
        int process = process(own);
        if (process == own.unwrap(PGConnection.class).getBackendPID()) {
            // There is no pooler, which would have announced a process ID of its own.
            return false;
        }
        try (Connection other = database.connect(session.host(), client)) {
            for (int i = 0; i < ROUNDS; i++) {
                if (process(own) != process || process(other) == process) {
                    return true;
                }
            }
        } catch (SQLException e) {
            // A pool in session mode may have no room for another connection.
        }
        return process(own) != process;
    }

    private static int process(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT pg_backend_pid()")) {
            row.next();
            return row.getInt(1);
        }
    }
}
