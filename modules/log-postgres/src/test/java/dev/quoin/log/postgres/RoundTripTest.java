package dev.quoin.log.postgres;

import static dev.quoin.log.postgres.Client.failure;
import static dev.quoin.log.postgres.Client.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.tests.harness.postgres.PostgresPrograms;
import dev.quoin.tests.harness.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests an append's three transactions, which are sent together. */
@Tag("full")
class RoundTripTest {
    private static final String MONITOR = "IN ROLE pg_read_all_stats";

    @TempDir
    Path folder;

    @BeforeEach
    void requirePrograms() {
        assumeTrue(PostgresPrograms.find().isPresent(), PostgresPrograms.missing());
    }

    private static PostgresServer primary(String standbys, String role) {
        PostgresServer primary = PostgresServer.primary(
                PostgresPrograms.find().orElseThrow(), Map.of("synchronous_standby_names", standbys));
        try (Sql sql = new Sql(primary)) {
            sql.run("SET synchronous_commit = off; CREATE USER plain PASSWORD 'p''ass word' " + role
                    + "; GRANT CREATE ON SCHEMA public TO plain");
        }
        return primary;
    }

    private Client client(String endpoint, boolean oneCopy) {
        return client(endpoint, oneCopy, "");
    }

    private Client client(String endpoint, boolean oneCopy, String parameters) {
        Map<String, String> config = new HashMap<>(Client.config(folder, endpoint));
        config.merge("url", parameters, String::concat);
        config.putAll(Map.of("user", "plain", "one-copy", String.valueOf(oneCopy), "timeout", "10m"));
        config.put("unverified-standbys", "true");
        return new Client(1, config);
    }

    /** The driver prepares a statement on the server after five executions, which changes its messages. */
    @ParameterizedTest
    @ValueSource(strings = {"", "a", "ANY 1 (a, b)", "first 1 (a)"})
    void appendAndItsAnnouncementTakeOneRoundTrip(String standbys) throws IOException {
        try (PostgresServer primary = primary(standbys, MONITOR);
                PostgresServer _ = primary.standby("a");
                CountingProxy proxy = new CountingProxy(primary.endpoint());
                Client client = client(proxy.endpoint(), standbys.isEmpty());
                Sql sql = new Sql(primary)) {
            sql.awaitTrue("SELECT flush_lsn IS NOT NULL AND state = 'streaming' FROM pg_stat_replication");
            result(client.append(0, "a"));
            sql.run("LISTEN quoin_log");
            int before = proxy.roundTrips();
            for (int known = 1; known <= 12; known++) {
                assertThat(result(client.appendAndRead(1, "a", "b"))).hasSize(known);
            }
            assertThat(proxy.roundTrips() - before).isEqualTo(12);
            assertThat(announced(sql)).endsWith(" 13");
        }
    }

    @ParameterizedTest
    @CsvSource({"48, 1, 49", "49, 1, 1", "2, 65536, 3", "2, 65537, 1"})
    void returnsOtherRecordsOnlyIfTheyAreFewAndSmall(int count, int bytes, int returned) {
        try (PostgresServer primary = primary("", "");
                Client client = client(primary.endpoint(), true)) {
            result(client.append(0, "a"));
            result(client.append(
                    1, Collections.nCopies(count, "x".repeat(bytes)).toArray(String[]::new)));
            assertThat(result(client.appendAndRead(1, "a", "b")))
                    .hasSize(returned)
                    .endsWith("b");
        }
    }

    @Test
    void memberAnnouncesIfServerCannotSeeStandbys() {
        try (PostgresServer primary = primary("a", "");
                PostgresServer _ = primary.standby("a");
                Client client = client(primary.endpoint(), false);
                Sql sql = new Sql(primary)) {
            sql.run("LISTEN quoin_log");
            result(client.append(0, "a"));
            // An append begins after the announcement of the previous one. This one is refused.
            failure(client.appendAnchored(1, "other", "b"));
            assertThat(announced(sql)).endsWith(" 1");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ANY 2 (a, b)   | " + MONITOR + " | false",
                "FIRST 2 (a, b) | " + MONITOR + " | false",
                "b, c           | " + MONITOR + " | false",
                "b              | ''              | false",
                "b              | " + MONITOR + " | true"
            })
    void announcesNothingAfterCanceledWait(String standbys, String role, boolean oneCopy) {
        try (PostgresServer primary = primary(standbys, role);
                PostgresServer _ = primary.standby("a");
                PostgresServer lost = primary.standby("b");
                Client client = client(primary.endpoint(), oneCopy);
                Sql sql = new Sql(primary)) {
            result(client.append(0, "a"));
            failure(client.appendAnchored(1, "other", "b"));
            sql.run("LISTEN quoin_log");
            lost.kill();
            CompletableFuture<Long> append = client.append(1, "b");
            sql.awaitTrue("SELECT count(*) = 1 FROM pg_stat_activity WHERE wait_event = 'SyncRep'");
            sql.awaitTrue("SELECT flush_lsn >= pg_current_wal_lsn() FROM pg_stat_replication"
                    + " WHERE application_name = 'a'");
            sql.awaitTrue("SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'");

            assertThat(failure(append).reason()).isEqualTo(Reason.TIMEOUT);
            assertThat(announced(sql)).isEmpty();
        }
    }

    /** The same codes are certain refusals if the insert fails with them. */
    @ParameterizedTest
    @ValueSource(strings = {"pg_notify", "pg_logical_emit_message"})
    void missingPrivilegeAfterTheInsertIsAnUnknownOutcome(String function) {
        try (PostgresServer primary = primary("", "");
                Client client = client(primary.endpoint(), true);
                Sql sql = new Sql(primary)) {
            result(client.append(0, "a"));
            revoke(sql, function);

            assertThat(failure(client.append(1, "b")))
                    .hasMessageContaining("permission denied")
                    .returns(Reason.TIMEOUT, failure -> failure.reason());
            assertThat(sql.value("SELECT max(position) FROM quoin_log")).isEqualTo("2");
        }
    }

    @Test
    void appendsContinueIfNotificationsFail() {
        try (PostgresServer primary = primary("", "");
                Client client = client(primary.endpoint(), true);
                Sql sql = new Sql(primary)) {
            revoke(sql, "pg_notify");
            assertThat(failure(client.append(0, "a")).reason()).isEqualTo(Reason.TIMEOUT);
            assertThat(result(client.append(1, "b"))).isEqualTo(2);
            assertThat(result(client.append(2, "c"))).isEqualTo(3);
        }
    }

    /** In the driver's simple query mode, the statements after an error still run. */
    @Test
    void announcesNothingAfterFailedConfirmation() {
        try (PostgresServer primary = primary("a", MONITOR);
                PostgresServer _ = primary.standby("a");
                Client client = client(primary.endpoint(), false, "?preferQueryMode=simple");
                Sql sql = new Sql(primary)) {
            result(client.append(0, "a"));
            result(client.append(1, "b"));
            revoke(sql, "pg_logical_emit_message");
            sql.run("LISTEN quoin_log");

            assertThat(failure(client.append(2, "c")).reason()).isEqualTo(Reason.TIMEOUT);
            assertThat(announced(sql)).doesNotEndWith(" 3");
        }
    }

    /** A prepared statement keeps its plan while the table grows. */
    @Test
    void neverScansATableThatWasAnalyzedWhileSmall() {
        String statistics = " FROM pg_stat_user_tables WHERE relname = 'quoin_log'";
        try (PostgresServer primary = primary("", "");
                Sql sql = new Sql(primary)) {
            try (Client client = client(primary.endpoint(), true)) {
                result(client.append(0, Collections.nCopies(30, "a").toArray(String[]::new)));
                sql.run("ANALYZE quoin_log");
                for (int known = 30; known < 60; known++) {
                    result(client.appendAndRead(known - 1, "a", "a"));
                    result(client.read(known));
                }
            }
            // A session reports its statistics when it ends.
            sql.awaitTrue("SELECT NOT EXISTS (SELECT FROM pg_stat_activity WHERE usename = 'plain')");
            sql.awaitTrue("SELECT n_tup_ins = 61" + statistics);
            assertThat(sql.value("SELECT seq_tup_read" + statistics)).isEqualTo("0");
        }
    }

    private static void revoke(Sql sql, String function) {
        String overloads = sql.value(
                "SELECT string_agg(oid::regprocedure::text, ', ') FROM pg_proc WHERE proname = '" + function + "'");
        sql.run("REVOKE EXECUTE ON FUNCTION " + overloads + " FROM PUBLIC");
    }

    /** A wait would turn the refusal into an unknown outcome. */
    @Test
    void refusedAppendDoesNotWaitForStandbys() {
        try (PostgresServer primary = primary("a", MONITOR);
                PostgresServer standby = primary.standby("a");
                Client client = client(primary.endpoint(), false)) {
            result(client.append(0, "a"));
            standby.kill();
            assertThat(failure(client.appendAnchored(1, "other", "b")).reason()).isEqualTo(Reason.IO);
        }
    }

    /** Returns the last announcement since the previous call, or an empty string. */
    private static String announced(Sql sql) {
        return sql.notificationsUntilNow("quoin_log").stream().reduce("", (earlier, later) -> later);
    }
}
