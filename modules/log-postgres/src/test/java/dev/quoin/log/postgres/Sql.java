package dev.quoin.log.postgres;

import dev.quoin.tests.harness.postgres.PostgresServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;

/** Direct SQL access to the database, as an administrator has. */
final class Sql implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final long PAUSE_NANOS = 10_000_000;

    private final Connection connection;

    Sql(PostgresServer server) {
        try {
            connection = DriverManager.getConnection(
                    "jdbc:postgresql://" + server.endpoint() + "/postgres",
                    PostgresServer.USER,
                    PostgresServer.PASSWORD);
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    void run(String command) {
        try (Statement statement = connection.createStatement()) {
            statement.execute(command);
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns the first value of a query's result. */
    String value(String query) {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getString(1);
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns the payloads of all notifications that were sent so far. Notifications arrive in commit order. */
    List<String> notificationsUntilNow(String channel) {
        run("BEGIN; SET LOCAL synchronous_commit = off; NOTIFY " + channel + ", 'now'; COMMIT");
        List<String> payloads = new ArrayList<>();
        try {
            while (!payloads.remove("now")) {
                for (PGNotification each : connection.unwrap(PGConnection.class).getNotifications(0)) {
                    payloads.add(each.getParameter());
                }
            }
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
        return payloads;
    }

    /** Polls a query until it returns true. */
    void awaitTrue(String question) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!isTrue(question)) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError("not true within " + PATIENCE + ": " + question);
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private boolean isTrue(String question) {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(question)) {
            return row.next() && row.getBoolean(1);
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }
}
