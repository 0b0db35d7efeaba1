package dev.quoin.log.postgres;

import static dev.quoin.log.postgres.Client.failure;
import static dev.quoin.log.postgres.Client.result;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.log.postgres.connection.WriteTimeout;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.postgres.PostgresPrograms;
import dev.quoin.tests.harness.postgres.PostgresServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.PGConnection;

/** Tests sessions that the server closes, that stall, or that belong to another cluster. */
@Tag("full")
class SessionsTest {
    @TempDir
    static Path folder;

    private static PostgresServer server;

    @BeforeAll
    static void start() {
        assumeTrue(PostgresPrograms.find().isPresent(), PostgresPrograms.missing());
        server = PostgresServer.primary(PostgresPrograms.find().orElseThrow(), Map.of());
        try (Sql sql = new Sql(server)) {
            sql.run("CREATE DATABASE other");
            sql.run("CREATE SCHEMA other");
        }
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    private static Client client(long member, String database, String table) {
        Map<String, String> config = new HashMap<>(Client.config(folder, server.endpoint()));
        config.put("url", "jdbc:postgresql://" + server.endpoint() + "/" + database);
        config.put("table", table);
        config.put("timeout", "2s");
        return new Client(member, config);
    }

    /** Returns a query for the process that serves a member's appends. */
    private static String session(long member) {
        return "SELECT pid FROM pg_stat_activity WHERE application_name LIKE 'quoin c1/" + member + "%appends'";
    }

    @Test
    void firstAppendAfterRestartSucceeds() {
        try (Client client = client(1, "postgres", "restarted")) {
            result(client.append(0, "a"));
            server.kill();
            server.start();
            assertThat(result(client.append(1, "b"))).isEqualTo(2);
        }
    }

    @Test
    void firstAppendAfterIdleSessionTimeoutSucceeds() {
        try (Client client = client(2, "postgres?options=-c%20idle_session_timeout=500", "idle");
                Sql sql = new Sql(server)) {
            sql.awaitTrue("SELECT NOT EXISTS (" + session(2) + ")");
            assertThat(result(client.append(0, "a"))).isEqualTo(1);
        }
    }

    /** Pgpool-II responds in this way while it has lost its server. */
    @Test
    void opensWhileAProxyReportsAnInternalError() throws IOException {
        byte[] fields = "SFATAL\0CXX000\0Munable to read data from DB node 0\0\0".getBytes(US_ASCII);
        byte[] error = ByteBuffer.allocate(5 + fields.length)
                .put((byte) 'E')
                .putInt(4 + fields.length)
                .put(fields)
                .array();
        try (ServerSocket proxy = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(() -> respondToAll(proxy, error));
            Map<String, String> config = new HashMap<>(Client.config(folder, "127.0.0.1:" + proxy.getLocalPort()));
            config.merge("url", "?sslmode=disable", String::concat);
            try (Client client = new Client(7, config)) {
                assertThat(failure(client.append(0, "a")))
                        .hasMessageContaining("unable to read data")
                        .returns(Reason.IO, failure -> failure.reason());
            }
        }
    }

    private static void respondToAll(ServerSocket listener, byte[] response) {
        while (!listener.isClosed()) {
            try (Socket client = listener.accept()) {
                client.getOutputStream().write(response);
                client.getInputStream().transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                // The client or the listener is closed.
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"3, postgres, other", "4, other, shared", "5, postgres?currentSchema=other, shared"})
    void clustersWithEqualIdsKeepTheirSessions(long member, String database, String table) {
        try (Client first = client(member, "postgres", "shared");
                Sql sql = new Sql(server)) {
            String pid = sql.value(session(member));
            try (Client second = client(member, database, table)) {
                result(second.append(0, "a"));
                result(first.append(0, "a"));
                assertThat(sql.value("SELECT " + pid + " IN (" + session(member) + ")"))
                        .isEqualTo("t");
            }
        }
    }

    /** The server sees a member that freezes during an append as a session that holds the lock and sends nothing. */
    @Test
    void appendsResumeAfterLockHolderStalls() {
        try (Client client = client(6, "postgres", "stalled");
                Sql frozen = new Sql(server)) {
            frozen.run("BEGIN; " + new LogTable("stalled").lock() + "; INSERT INTO stalled VALUES (1, 'lost')");
            assertThat(failure(client.append(0, "a")).reason()).isEqualTo(Reason.IO);
            assertThat(result(client.append(0, "a"))).isEqualTo(1);
            assertThat(result(client.read(0))).containsExactly("a");
        }
    }

    @Test
    void largeStatementTimesOutIfServerStopsReading() throws Exception {
        try (Connection connection = DriverManager.getConnection(
                        "jdbc:postgresql://" + server.endpoint() + "/postgres",
                        PostgresServer.USER,
                        PostgresServer.PASSWORD);
                PreparedStatement statement = connection.prepareStatement("SELECT length(?)")) {
            byte[] large = new byte[64 << 20];
            statement.setBytes(1, large);
            String pid = String.valueOf(connection.unwrap(PGConnection.class).getBackendPID());
            signal("-STOP", pid);
            try {
                assertThatThrownBy(() -> WriteTimeout.execute(statement, large.length, Duration.ofMillis(500)))
                        .isInstanceOf(SQLTimeoutException.class);
                // This waits for the connection's lock, so it fails only after the blocked write has ended.
                assertThatThrownBy(() -> connection.createStatement().execute(""))
                        .isInstanceOf(SQLException.class);
            } finally {
                signal("-CONT", pid);
            }
        }
    }

    private static void signal(String signal, String pid) {
        new Command(List.of("kill", signal, pid))
                .run("", Duration.ofSeconds(60))
                .expectSuccess();
    }
}
