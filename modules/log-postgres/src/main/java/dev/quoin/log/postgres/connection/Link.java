package dev.quoin.log.postgres.connection;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/**
 * One connection, made when it is needed and given up after each failure. One thread uses it; any thread may close it,
 * which ends whatever the other one waits for.
 */
public final class Link implements AutoCloseable {
    /**
     * A client that vanishes in the middle of a statement may hold the lock of the log, which all others wait for. So
     * the server has to notice soon.
     */
    private static final String SESSION = """
            SET default_transaction_isolation = 'read committed';
            SET synchronous_commit = off;
            SET client_min_messages = warning;
            SET lock_timeout = '%ds';
            SET tcp_keepalives_idle = 3;
            SET tcp_keepalives_interval = 1;
            SET tcp_keepalives_count = 3""";

    /** What was left waiting behind a broken connection would take up the server's connections one after the other. */
    private static final String END_FORMER = """
            SELECT pg_terminate_backend(pid) FROM pg_stat_activity
            WHERE application_name = ? AND usename = current_user AND pid <> pg_backend_pid()""";

    private final Database database;
    private final String client;
    private final Preparation preparation;
    private volatile @Nullable Connection connection;
    private volatile boolean closed;

    /** What a user of connections does with each new one. */
    public interface Preparation {
        /** Prepares the connection; it is given up when this throws. */
        void prepare(Connection connection) throws SQLException;
    }

    /**
     * Connects at the first use.
     *
     * @param client by which the database lists the connection; nobody else may use the name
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
        // Whoever closed the link meanwhile did not see this connection.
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
                PreparedStatement former = open.prepareStatement(END_FORMER)) {
            session.execute(SESSION.formatted(Math.max(1, database.patience().toSeconds() / 2)));
            former.setString(1, client);
            former.execute();
            preparation.prepare(open);
        } catch (SQLException | RuntimeException e) {
            drop();
            throw e;
        }
    }

    /** Gives the connection up. */
    public void drop() {
        Connection open = connection;
        connection = null;
        if (open != null) {
            try {
                // Closing would wait for a thread that waits for an answer.
                open.abort(Runnable::run);
            } catch (SQLException e) {
                // It is given up in any case.
            }
        }
    }

    /** Gives the connection up after a failure, and returns what to say of it. */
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
