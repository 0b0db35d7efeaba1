package dev.quoin.log.postgres.connection;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A connection that is opened lazily and dropped after any failure. One thread uses it. Any thread may close it, which
 * aborts a blocked call.
 */
public final class Link implements AutoCloseable {
    /**
     * The settings for each session. They include short TCP keepalive intervals, so that the server detects dead
     * clients quickly. A client that dies during a statement may hold the log's lock and block all other clients.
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
     * The SQL that terminates this client's earlier sessions. Such sessions may still be blocked on the server, and
     * would gradually use up its connections.
     */
    private static final String TERMINATE_PREVIOUS = """
            SELECT pg_terminate_backend(pid) FROM pg_stat_activity
            WHERE application_name = ? AND usename = current_user AND datname = current_database()
              AND pid <> pg_backend_pid()""";

    /** The idle time after which a connection is tested before use. Back-to-back statements skip the round trip. */
    private static final long IDLE_NANOS = Duration.ofMillis(10).toNanos();

    private final Database database;
    private final String client;
    private final Preparation preparation;
    private volatile @Nullable Connection connection;
    private volatile boolean closed;
    /** The index of the connected host, or of the host to try first. */
    private int host;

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
    public Link(Database database, String client, Preparation preparation) {
        this.database = database;
        this.client = client;
        this.preparation = preparation;
    }

    /** Returns the open connection. Opens a new one on first use and after a failure. */
    public Connection connection() throws SQLException {
        Connection open = connection;
        if (open != null) {
            return open;
        }
        open = findPrimary();
        connection = open;
        // A concurrent close may have missed this connection.
        requireOpen();
        begin(open);
        return open;
    }

    /**
     * Returns a connection as {@link #connection} does, but first replaces the connection if it broke while idle, for
     * example because the server restarted. A write on a broken connection would fail with an unknown outcome, and
     * could therefore not be retried.
     */
    public Connection testedConnection() throws SQLException {
        Connection open = connection;
        if (open != null && System.nanoTime() - idleSince > IDLE_NANOS) {
            try (Statement ping = open.createStatement()) {
                ping.execute("");
            } catch (SQLException e) {
                dropAfter(e);
            }
        }
        return connection();
    }

    /** Records that the connection has just responded. */
    public void markIdle() {
        idleSince = System.nanoTime();
    }

    /**
     * Connects to the primary by trying the hosts one by one, each with its own timeout. If the driver received all
     * hosts at once, it would share one timeout among them. A host that drops packets would then leave no time for the
     * others.
     */
    private Connection findPrimary() throws SQLException {
        List<String> hosts = database.url().hosts();
        Map<String, SQLException> failures = new TreeMap<>();
        for (int i = 0; i < hosts.size(); i++) {
            requireOpen();
            try {
                return database.connect(hosts.get(host), client);
            } catch (SQLException e) {
                failures.put(hosts.get(host), e);
                skipHost();
            }
        }
        throw SqlStates.combine(failures);
    }

    private void skipHost() {
        host = (host + 1) % database.url().hosts().size();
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

    /** Aborts a failed connection. If the host did not respond, the next connection tries it last. */
    public void dropAfter(SQLException failure) {
        if (connection != null && SqlStates.isTimeout(failure)) {
            skipHost();
        }
        drop();
    }

    /** Aborts the connection. */
    private void drop() {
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
        dropAfter(cause);
        return closed ? database.failure(Reason.STOPPED, "the log is closed") : database.failure(reason, cause);
    }

    @Override
    public void close() {
        closed = true;
        drop();
    }
}
