package dev.quoin.log.postgres.connection;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/**
 * A connection that is opened lazily and dropped after any failure. One thread uses it. Any thread may close it, which
 * aborts a blocked call.
 */
public final class Link implements AutoCloseable {
    /**
     * The settings for each session. They include short TCP keepalive intervals, so that the server detects dead
     * clients quickly. A client that dies during a statement may hold the log's lock and block all other clients.
     * Sequential scans are off, because a plan that was made for a new table would stay in use while it grows. That
     * raises the estimates for catalog queries, which the server would then compile.
     */
    private static final String SESSION = """
            SET default_transaction_isolation = 'read committed';
            SET client_min_messages = warning;
            SET enable_seqscan = off;
            SET jit = off;
            SET lock_timeout = '%ds';
            SET tcp_keepalives_idle = 3;
            SET tcp_keepalives_interval = 1;
            SET tcp_keepalives_count = 3""";

    /**
     * The SQL that terminates this client's earlier sessions. Such sessions may still be blocked on the server, and
     * would gradually use up its connections.
     */
    private static final String TERMINATE_PREVIOUS = """
            SELECT pg_terminate_backend(pid) FROM pg_stat_activity
            WHERE application_name = ? AND usename = current_user AND datname = current_database()
              AND pid <> pg_backend_pid()""";

    /** The idle time after which a connection is checked before use. The check takes 1 ms. */
    private static final long IDLE_NANOS = Duration.ofMillis(100).toNanos();

    private final Database database;
    private final Primaries primaries;
    private final PoolerCheck pooler;
    private final String client;
    private final Preparation preparation;
    private volatile @Nullable Session current;
    private volatile boolean closed;
    private long idleSince = System.nanoTime();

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
    public Link(Database database, Primaries primaries, PoolerCheck pooler, String client, Preparation preparation) {
        this.database = database;
        this.primaries = primaries;
        this.pooler = pooler;
        this.client = client;
        this.preparation = preparation;
    }

    /** Returns the open connection. Opens a new one on first use and after a failure. */
    public Connection connection() throws SQLException {
        Session open = current;
        if (open != null) {
            return open.connection();
        }
        requireOpen();
        open = primaries.connect(client);
        current = open;
        // A concurrent close may have missed this connection.
        requireOpen();
        begin(open);
        return open.connection();
    }

    /**
     * Returns a connection as {@link #connection} does, but first replaces the connection if the server has closed it
     * while it was idle, for example in a restart. A write on that connection would fail with an unknown outcome, which
     * takes longer to retry. The check sends nothing.
     */
    public Connection checkedConnection() throws SQLException {
        Session open = current;
        if (open != null && (open.connection().isClosed() || System.nanoTime() - idleSince > IDLE_NANOS)) {
            try {
                // This reads the server's last message or the end of the stream, if either has arrived.
                open.connection().unwrap(PGConnection.class).getNotifications(1);
            } catch (SQLException e) {
                drop();
            }
        }
        return connection();
    }

    /** Records that the connection has just responded. */
    public void markIdle() {
        idleSince = System.nanoTime();
    }

    private void requireOpen() throws SQLException {
        if (closed) {
            drop();
            throw new SQLException("the link is closed");
        }
    }

    private void begin(Session opened) throws SQLException {
        Connection open = opened.connection();
        try (Statement session = open.createStatement();
                PreparedStatement terminate = open.prepareStatement(TERMINATE_PREVIOUS)) {
            pooler.require(opened, client);
            session.execute(SESSION.formatted(database.lockTimeoutSeconds()));
            terminate.setString(1, client);
            terminate.execute();
            preparation.prepare(open);
        } catch (SQLException e) {
            dropAfter(e);
            throw e;
        } catch (RuntimeException e) {
            drop();
            throw e;
        }
    }

    /** Aborts a failed connection. If the host did not respond, the next connection prefers the others. */
    public void dropAfter(SQLException failure) {
        Session open = current;
        if (open != null && SqlStates.isTimeout(failure)) {
            primaries.preferOthers(open.host());
        }
        drop();
    }

    /** Aborts the connection. */
    private void drop() {
        Session open = current;
        current = null;
        if (open != null) {
            primaries.release(open);
        }
    }

    /** Drops the connection after a failure and returns the exception to report. */
    public ClusterException failure(Reason reason, SQLException cause) {
        dropAfter(cause);
        return closed ? database.failure(Reason.STOPPED, "the log is closed") : database.failure(reason, cause);
    }

    @Override
    public void close() {
        closed = true;
        drop();
    }
}
