package dev.quoin.log.postgres;

import static dev.quoin.log.postgres.Client.failure;
import static dev.quoin.log.postgres.Client.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.storage.StorageException;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.postgres.PostgresPrograms;
import dev.quoin.tests.harness.postgres.PostgresServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://me:secret@127.0.0.1:%d/postgres",
                "jdbc:postgresql://127.0.0.1:%d?password=secret",
                "jdbc:postgresql://127.0.0.1:%d/postgres?sslpassword=secret",
                "postgresql://me:secret/more@127.0.0.1:%d/postgres",
                "postgresql://me:secret?more@127.0.0.1:%d/postgres",
                "postgresql://127.0.0.1:%d/postgres?PASSWORD=secret"
            })
    void neverLogsPasswordInUrl(String url) {
        ByteArrayOutputStream logged = new ByteArrayOutputStream();
        StreamHandler handler = new StreamHandler(logged, new SimpleFormatter());
        Logger driver = Logger.getLogger("org.postgresql");
        driver.addHandler(handler);
        try {
            assertRefused(with("url", url.replace("%d", server.endpoint().split(":")[1])), "--postgres-url");
        } finally {
            driver.removeHandler(handler);
            handler.close();
        }
        assertThat(logged.toString(StandardCharsets.UTF_8)).doesNotContain("secret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "postgresql://quoin@%s/postgres",
                "postgres://quoin@%s/postgres?sslmode=disable&channel_binding=disable&target_session_attrs=primary"
            })
    void acceptsLibpqUrl(String url) {
        Map<String, String> config = with("url", url.replace("%s", server.endpoint()));
        config.remove("user");
        try (Client client = new Client(1, config)) {
            assertThat(result(client.append(0, "a"))).isPositive();
        }
    }

    @Test
    void rejectsLibpqParameterThatTheDriverWouldIgnore() {
        assertRefused(with("url", "postgresql://" + server.endpoint() + "/postgres?sslcrl=revoked"), "sslcrl");
    }

    @Test
    void reportsWrongPasswordAlthoughAnotherHostIsDown() throws IOException {
        Map<String, String> config = with(
                "url",
                "jdbc:postgresql://" + server.endpoint() + "," + Ports.free().clientEndpoint() + "/postgres");
        config.put(
                "password-file",
                Files.writeString(folder.resolve("wrong"), "secret").toString());
        assertRefused(config, "password authentication failed");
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

    /** {@code pg_restore} fails if the table exists and has a row. */
    @Test
    void doesNotCreateTableAgainWhileItIsBeingRestored() {
        try (Client client = new Client(1, with("table", "restored"));
                Sql sql = new Sql(server)) {
            result(client.append(0, "a"));
            sql.run("DROP TABLE restored");
            failure(client.append(1, "b"));
            failure(client.append(1, "b"));
            ClusterException refusal = failure(client.read(0));
            assertThat(sql.value("SELECT to_regclass('restored')")).isNull();
            assertThat(refusal).hasMessageContaining("the log's table is missing");
        }
    }

    @Test
    void storesNothingAfterReplacedOrTrimmedAnchor() {
        try (Client client = new Client(1, with("table", "anchored"));
                Sql sql = new Sql(server)) {
            result(client.append(0, "same", "same", "same"));
            assertThat(failure(client.appendAnchored(3, "other", "x")).reason()).isEqualTo(Reason.IO);
            sql.run("DELETE FROM anchored WHERE position < 2");
            assertThat(failure(client.appendAnchored(1, "same", "x")).reason()).isEqualTo(Reason.IO);
            sql.run("UPDATE anchored SET record = '' WHERE position = 2");
            assertThat(failure(client.appendAnchored(2, "same", "x")).reason()).isEqualTo(Reason.IO);
            assertThat(result(client.appendAnchored(3, "sa", "x"))).isEqualTo(4);
        }
    }

    /** An exit would discard the member's unsynced state, which may be the last copy of a write. */
    @ParameterizedTest
    @CsvSource({
        "shorter, true, DELETE FROM %s WHERE position = 2",
        "forked, true, UPDATE %s SET record = 'x' WHERE position = 2",
        "forked_unread, false, UPDATE %s SET record = 'x' WHERE position = 2",
        "trimmed, true, UPDATE %s SET position = position + 9",
        "loading, true, DELETE FROM %s"
    })
    void refusesIncompleteCopyAndKeepsRunning(String table, boolean reads, String damage) {
        try (Client writer = new Client(1, with("table", table));
                Client reader = new Client(2, with("table", table));
                Sql sql = new Sql(server)) {
            result(writer.append(0, "a", "b"));
            result(reader.read(0));
            swapForCopy(sql, table, damage);
            Client client = reads ? reader : writer;
            assertThat(failure(client.append(1, "c")).reason()).isEqualTo(Reason.CORRUPT);
            assertThat(failure(client.read(1)).reason()).isEqualTo(Reason.CORRUPT);
            assertThat(client.exit()).isNotDone();
            assertThat(sql.value("SELECT count(*) FROM " + table + " WHERE record = 'c'"))
                    .isEqualTo("0");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"same | SELECT FROM %s", "longer | INSERT INTO %s VALUES (3, 'x')"})
    void exitsWithoutUsingCompleteCopy(String table, String change) {
        try (Client writer = new Client(1, with("table", table));
                Client reader = new Client(2, with("table", table));
                Sql sql = new Sql(server)) {
            result(writer.append(0, "a", "b"));
            result(reader.read(0));
            swapForCopy(sql, table, change);
            CompletableFuture<Long> append = writer.append(2, "c");
            CompletableFuture<List<String>> read = reader.read(1);
            assertThat(result(writer.exit())).isEqualTo(3);
            assertThat(result(reader.exit())).isEqualTo(3);
            assertThat(append).isNotCompleted();
            assertThat(read).isNotCompleted();
            assertThat(sql.value("SELECT count(*) FROM " + table + " WHERE record = 'c'"))
                    .isEqualTo("0");
        }
    }

    /** The table is a complete copy in which the member lags, or another cluster's log. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "beyond | UPDATE %s SET position = position + 9",
                "exactly | DELETE FROM %s WHERE position < 2; UPDATE %<s SET record = ''"
            })
    void exitsForTrimmedCopyOnlyAfterTheStoreIsSynced(String table, String trim) {
        try (Client client = new Client(1, with("table", table));
                Sql sql = new Sql(server)) {
            result(client.append(0, "a", "b"));
            swapForCopy(sql, table, trim);
            client.syncStoreThrough(() -> {
                throw new StorageException(StorageException.Kind.FULL, "no space");
            });
            assertThat(failure(client.read(1)).reason()).isEqualTo(Reason.CORRUPT);
            assertThat(client.exit()).isNotDone();

            CompletableFuture<Boolean> syncedBeforeExit = new CompletableFuture<>();
            client.syncStoreThrough(
                    () -> syncedBeforeExit.complete(!client.exit().isDone()));
            CompletableFuture<List<String>> read = client.read(1);
            assertThat(result(client.exit())).isEqualTo(3);
            assertThat(syncedBeforeExit).isCompletedWithValue(true);
            assertThat(read).isNotCompleted();
        }
    }

    private static void swapForCopy(Sql sql, String table, String change) {
        sql.run("ALTER TABLE %s RENAME TO %<s_original; CREATE TABLE %<s AS TABLE %<s_original; ".formatted(table)
                + change.formatted(table));
    }

    @Test
    void acceptsTwoNamesOfOneServer() {
        String hosts = server.endpoint() + "," + server.endpoint().replace("127.0.0.1", "localhost");
        try (Client client = new Client(1, Client.config(folder, hosts))) {
            assertThat(result(client.append(0, "a"))).isPositive();
        }
    }
}
