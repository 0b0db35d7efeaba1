package dev.quoin.log.postgres;

import static dev.quoin.log.postgres.Client.failure;
import static dev.quoin.log.postgres.Client.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.tests.harness.postgres.PostgresPrograms;
import dev.quoin.tests.harness.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the error messages for operator mistakes. */
@Tag("full")
class MistakesTest {
    @TempDir
    static Path folder;

    private static PostgresServer server;

    @BeforeAll
    static void start() {
        assumeTrue(PostgresPrograms.find().isPresent(), PostgresPrograms.missing());
        server = PostgresServer.primary(PostgresPrograms.find().orElseThrow(), Map.of());
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    private static Map<String, String> with(String key, String value) {
        Map<String, String> config = new HashMap<>(Client.config(folder, server.endpoint()));
        config.put(key, value);
        return config;
    }

    private static void assertRefused(Map<String, String> config, String... words) {
        assertThatThrownBy(() -> new Client(1, config).close())
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll(words)
                .hasMessageNotContaining("secret")
                .hasMessageNotContaining("\n");
    }

    @Test
    void rejectsUnreplicatedDatabase() {
        assertRefused(with("one-copy", "false"), "synchronous_standby_names is empty", "--postgres-one-copy");
    }

    @Test
    void rejectsWrongPasswordWithoutPrintingIt() throws IOException {
        Path file = Files.writeString(folder.resolve("wrong"), "secret");
        assertRefused(with("password-file", file.toString()), "--postgres-url", "password authentication failed");
        assertRefused(with("password-file", folder.resolve("none").toString()), "cannot read the password in", "none");
    }

    @Test
    void rejectsUrlWithPassword() {
        assertRefused(
                with("url", "jdbc:postgresql://localhost/quoin?user=me&password=secret"), "--postgres-password-file");
        assertRefused(with("url", "postgres://me:secret@localhost/quoin"), "--postgres-url");
    }

    @Test
    void reportsMissingDatabaseAndInvalidTableName() {
        assertRefused(with("url", "jdbc:postgresql://" + server.endpoint() + "/nowhere"), "\"nowhere\"");
        assertRefused(with("table", "Quoin; --"), "--postgres-table", "Quoin; --");
    }

    @Test
    void detectsEmptiedTable() {
        try (Client client = new Client(1, with("table", "emptied"));
                Sql sql = new Sql(server)) {
            result(client.append(0, "a", "b"));
            sql.run("DELETE FROM emptied WHERE position > 1");
            assertThat(failure(client.append(2, "c")).getMessage()).contains("ends at 1 and held 2 before");
            assertThat(failure(client.read(2)).reason()).isEqualTo(Reason.CORRUPT);
            sql.run("TRUNCATE emptied");
            assertThat(failure(client.append(0, "c")).getMessage()).contains("its rows were deleted externally");
            assertThat(failure(client.read(0)).reason()).isEqualTo(Reason.CORRUPT);
            sql.run("DROP TABLE emptied");
            assertThat(failure(client.append(2, "c")).reason()).isIn(Reason.IO, Reason.CORRUPT);
            assertThat(failure(client.append(2, "c")).reason()).isEqualTo(Reason.CORRUPT);
        }
    }
}
