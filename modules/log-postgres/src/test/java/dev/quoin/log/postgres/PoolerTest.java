package dev.quoin.log.postgres;

import static dev.quoin.log.postgres.Client.failure;
import static dev.quoin.log.postgres.Client.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.api.config.ConfigException;
import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.Programs;
import dev.quoin.tests.harness.postgres.PostgresPrograms;
import dev.quoin.tests.harness.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the log behind a real PgBouncer. */
@Tag("full")
class PoolerTest {
    private static final String CONFIGURATION = """
            [databases]
            postgres = host=127.0.0.1 port=%s user=quoin password='%s'
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %s
            unix_socket_dir =
            auth_type = any
            pool_mode = %s
            ignore_startup_parameters = extra_float_digits
            """;

    private static PostgresServer server;

    private final Ports ports = Ports.free();

    @TempDir
    Path directory;

    @BeforeAll
    static void start() {
        assumeTrue(PostgresPrograms.find().isPresent(), PostgresPrograms.missing());
        assumeTrue(Programs.onPath("pgbouncer").isPresent(), "requires pgbouncer");
        server = PostgresServer.primary(PostgresPrograms.find().orElseThrow(), Map.of());
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    @Test
    void acceptsSessionMode() throws IOException {
        try (var _ = pooler("session");
                Client client = client()) {
            long last = result(client.append(0, "a"));
            assertThat(result(client.read(last - 1))).containsExactly("a");
        }
    }

    @Test
    void refusesTransactionModeWithoutChangingSessions() throws IOException {
        try (var _ = pooler("transaction")) {
            assertThatThrownBy(() -> client().close())
                    .isInstanceOf(ConfigException.class)
                    .hasMessageContaining("pool_mode=session");
            String url = "postgresql://quoin@" + ports.clientEndpoint() + "/postgres";
            String query = "SELECT current_setting('synchronous_commit'), current_setting('lock_timeout')";
            assertThat(PostgresPrograms.find().orElseThrow().sql(url, query)).isEqualTo("on|0");
        }
    }

    @Test
    void refusesTransactionModeThatWasDownAtStartup() throws IOException {
        try (Client client = client();
                var _ = pooler("transaction")) {
            assertThat(failure(client.append(0, "a"))).hasMessageContaining("pool_mode=session");
            assertThat(failure(client.read(0))).hasMessageContaining("pool_mode=session");
        }
    }

    @Test
    void refusesPoolerThatRestartedInTransactionMode() throws IOException {
        try (Client client = client()) {
            ProcessHandle first;
            try (BackgroundCommand pooler = pooler("session")) {
                first = ProcessHandle.of(pooler.pid()).orElseThrow();
                result(client.append(0, "a"));
            }
            first.onExit().join();
            try (var _ = pooler("transaction")) {
                assertThat(failure(client.read(0))).hasMessageContaining("pool_mode=session");
            }
        }
    }

    private Client client() {
        Map<String, String> config = new HashMap<>(Client.config(directory, ports.clientEndpoint()));
        config.put("timeout", "60s");
        return new Client(1, config);
    }

    private BackgroundCommand pooler(String mode) throws IOException {
        String password = PostgresServer.PASSWORD.replace("'", "''");
        String text = CONFIGURATION.formatted(server.endpoint().split(":")[1], password, ports.client(), mode);
        String user = "root".equals(System.getProperty("user.name")) ? "user = nobody\n" : "";
        Path file = Files.writeString(directory.resolve("pgbouncer.ini"), text + user);
        BackgroundCommand pooler = new Command(List.of("pgbouncer", file.toString())).background();
        pooler.errors().awaitLine(line -> line.contains("process up"), Duration.ofSeconds(60), "PgBouncer's start");
        return pooler;
    }
}
