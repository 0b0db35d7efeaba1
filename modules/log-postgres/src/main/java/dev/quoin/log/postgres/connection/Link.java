package dev.quoin.log.postgres.connection;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/**
 * A connection that is opened lazily and dropped after any failure. One thread uses it. Any thread may close it, which
 * aborts a blocked call.
 */
public final class Link implements AutoCloseable {
    /**
     * A client that dies during a statement may hold the log's lock and block all others, so the server must detect
     * dead clients quickly.
     */
    private static final String SESSION = """
            SET default_transaction_isolation = 'read committed';
            SET synchronous_commit = off;
            SET client_min_messages = warning;
            SET lock_timeout = '%ds';
            SET tcp_keepalives_idle = 3;
            SET tcp_keepalives_interval = 1;
            SET tcp_keepalives_count = 3""";

    /**
     * Terminates this client's earlier sessions. Those left blocked would gradually exhaust the server's connections.
     */
    private static final String TERMINATE_PREVIOUS = """
            SELECT pg_terminate_backend(pid) FROM pg_stat_activity
            WHERE application_name = ? AND usename = current_user AND pid <> pg_backend_pid()""";

    private final Database database;
    private final String client;
    private final Preparation preparation;
    private volatile @Nullable Connection connection;
    private volatile boolean closed;

    /** Initializes each new connection. */
    public interface Preparation {
        /** Prepares the connection, which is dropped if this throws. */
        void prepare(Connection connection) throws SQLException;
    }

    /**
     * Creates a link that connects on first use.
     *
     * @param client the connection's application name, which must be unique
     */
    public Link(Database database, String client, Preparation preparation) {
        this.database = database;
        this.client = client;
        this.preparation = preparation;
    }

    /** Returns the connection, which is new after a failure. */
    public Connection connection() throws SQLException {
        Connection open = connection;
        if (open != null) {
            return open;
        }
        requireOpen();
        open = database.connect(client);
        connection = open;
        // A concurrent close may have missed this connection.
        requireOpen();
        begin(open);
        return open;
    }

    private void requireOpen() throws SQLException {
        if (closed) {
            drop();
            throw new SQLException("the link is closed");
        }
    }

    private void begin(Connection open) throws SQLException {
        try (Statement session = open.createStatement();
                PreparedStatement terminate = open.prepareStatement(TERMINATE_PREVIOUS)) {
            session.execute(SESSION.formatted(Math.max(1, database.timeout().toSeconds() / 2)));
            terminate.setString(1, client);
            terminate.execute();
            preparation.prepare(open);
        } catch (SQLException | RuntimeException e) {
            drop();
            throw e;
        }
    }

    /** Aborts the connection. */
    public void drop() {
        Connection open = connection;
        connection = null;
        if (open != null) {
            try {
                // close() would block while another thread waits for a response.
                open.abort(Runnable::run);
            } catch (SQLException e) {
                // The connection is discarded either way.
            }
        }
    }

    /** Drops the connection after a failure and returns the exception to report. */
    public ClusterException failure(Reason reason, SQLException cause) {
        drop();
        return closed ? database.failure(Reason.STOPPED, "the log is closed") : database.failure(reason, cause);
    }

    @Override
    public void close() {
        closed = true;
        drop();
    }
}
