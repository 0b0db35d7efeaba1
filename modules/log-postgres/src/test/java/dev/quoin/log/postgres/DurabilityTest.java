package dev.quoin.log.postgres;

import static dev.quoin.log.postgres.Client.failure;
import static dev.quoin.log.postgres.Client.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.postgres.PostgresPrograms;
import dev.quoin.tests.harness.postgres.PostgresServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that every acknowledged or read record is on both the primary and the standby. */
@Tag("full")
class DurabilityTest {
    private static final Map<String, String> SYNCHRONOUS = Map.of("synchronous_standby_names", "standby");

    @TempDir
    Path folder;

    @BeforeEach
    void requirePrograms() {
        assumeTrue(PostgresPrograms.find().isPresent(), PostgresPrograms.missing());
    }

    private static PostgresServer primary(Map<String, String> settings) {
        return PostgresServer.primary(PostgresPrograms.find().orElseThrow(), settings);
    }

    private Map<String, String> twoCopies(PostgresServer server, String timeout) {
        Map<String, String> config = new HashMap<>(Client.config(folder, server.endpoint()));
        config.put("one-copy", "false");
        config.put("timeout", timeout);
        return config;
    }

    @Test
    void nothingIsAcknowledgedOrReadBeforeAStandbyHasIt() {
        try (PostgresServer primary = primary(SYNCHRONOUS);
                PostgresServer standby = primary.standby("standby");
                Client writer = new Client(1, twoCopies(primary, "10m"));
                Client reader = new Client(2, twoCopies(primary, "10m"));
                Client late = new Client(3, twoCopies(primary, "10m"));
                Sql sql = new Sql(primary)) {
            assertThat(result(writer.append(0, "a"))).isEqualTo(1);
            assertThat(result(reader.read(0))).containsExactly("a");
            standby.kill();
            CompletableFuture<List<String>> read = reader.read(1);
            CompletableFuture<Long> append = writer.append(1, "b");
            sql.awaitTrue("SELECT count(*) = 1 FROM quoin_log WHERE position = 2");
            // One reader is already listening for notifications. The other has just connected, and finds the row by
            // querying the table.
            CompletableFuture<List<String>> found = late.read(1);
            sql.awaitTrue(waitForStandby(2));
            assertThat(found).isNotDone();
            assertThat(read).isNotDone();
            assertThat(append).isNotDone();
            standby.start();
            assertThat(result(append)).isEqualTo(2);
            assertThat(result(read)).containsExactly("b");
            assertThat(result(found)).containsExactly("b");
        }
    }

    /**
     * A notification may confirm no position in this table. Such a notification can come from the first release of the
     * plugin, or from a table of the same name in another schema.
     */
    @ParameterizedTest
    @ValueSource(strings = {"", "1 2"})
    void ignoresUnconfirmedNotification(String payload) {
        try (PostgresServer primary = primary(SYNCHRONOUS);
                PostgresServer standby = primary.standby("standby");
                Client client = new Client(1, twoCopies(primary, "10m"));
                Sql sql = new Sql(primary)) {
            result(client.append(0, "a"));
            assertThat(result(client.read(0))).containsExactly("a");
            standby.kill();
            CompletableFuture<List<String>> read = client.read(1);
            sql.run("SET synchronous_commit = off; INSERT INTO quoin_log VALUES (2, 'b'); NOTIFY quoin_log, '" + payload
                    + "'");
            sql.awaitTrue(waitForStandby(1));
            assertThat(read).isNotDone();
            standby.start();
            assertThat(result(read)).containsExactly("b");
        }
    }

    private static String waitForStandby(int sessions) {
        return "SELECT count(*) = " + sessions + " FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
    }

    /** PostgreSQL reports a commit as successful even if its wait for the standby was interrupted. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void doesNotAcknowledgeAppendAfterInterruptedWait(boolean cancelled) {
        try (PostgresServer primary = primary(SYNCHRONOUS);
                PostgresServer standby = primary.standby("standby");
                Client client = new Client(1, twoCopies(primary, "10m"));
                Sql sql = new Sql(primary)) {
            result(client.append(0, "a"));
            standby.kill();
            CompletableFuture<Long> append = client.append(1, "b");
            sql.awaitTrue(waitForStandby(1));
            if (cancelled) {
                sql.awaitTrue("SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'");
            } else {
                primary.set("synchronous_standby_names", "");
            }
            assertThat(failure(append))
                    .hasMessageContaining(cancelled ? "did not wait for a standby" : "may lose committed records")
                    .returns(Reason.TIMEOUT, failure -> failure.reason());
        }
    }

    /** Each leftover session would occupy a server connection until a standby is back. */
    @Test
    void terminatesSessionsOfBrokenConnections() {
        try (PostgresServer primary = primary(SYNCHRONOUS);
                PostgresServer standby = primary.standby("standby");
                Client client = new Client(1, twoCopies(primary, "2s"));
                Sql sql = new Sql(primary)) {
            standby.kill();
            for (int i = 0; i < 3; i++) {
                assertThat(failure(client.append(0, "a")).reason()).isIn(Reason.TIMEOUT, Reason.IO);
            }
            sql.awaitTrue("SELECT count(*) <= 1 FROM pg_stat_activity WHERE wait_event = 'SyncRep'");
        }
    }

    @Test
    void rejectsAppendsWhenReplicationIsDisabled() {
        try (PostgresServer primary = primary(SYNCHRONOUS);
                PostgresServer standby = primary.standby("standby");
                Client client = new Client(1, twoCopies(primary, "10m"));
                Sql sql = new Sql(primary)) {
            result(client.append(0, "a"));
            nameStandbys(primary, sql, "");
            assertThat(failure(client.append(1, "b")))
                    .hasMessageContaining("synchronous_standby_names is empty")
                    .returns(Reason.UNSUPPORTED, failure -> failure.reason());
            nameStandbys(primary, sql, "standby");
            assertThat(result(client.append(1, "b"))).isEqualTo(2);
            assertThat(standby.endpoint()).isNotEqualTo(primary.endpoint());
        }
    }

    /**
     * After a synchronous standby is configured, commits wait for it only once the checkpointer has seen the new
     * setting. A busy checkpointer therefore lets commits finish without the standby.
     */
    @Test
    void doesNotAcknowledgeAppendBeforeCommitsWaitForNewStandby() {
        try (PostgresServer primary = primary(Map.of());
                Sql sql = new Sql(primary)) {
            sql.run("CREATE USER plain PASSWORD 'p''ass word'; GRANT CREATE ON SCHEMA public TO plain");
            String checkpointer = sql.value("SELECT pid FROM pg_stat_activity WHERE backend_type = 'checkpointer'");
            new Command(List.of("kill", "-STOP", checkpointer))
                    .run("", Duration.ofSeconds(60))
                    .expectSuccess();
            nameStandbys(primary, sql, "standby");
            for (String user : List.of("plain", PostgresServer.USER)) {
                Map<String, String> config = twoCopies(primary, "10m");
                config.put("user", user);
                config.put("unverified-standbys", "true");
                try (Client client = new Client(1, config)) {
                    assertThat(failure(client.append(0, "a")))
                            .hasMessageContaining("did not wait for a standby")
                            .returns(Reason.TIMEOUT, failure -> failure.reason());
                }
            }
        }
    }

    /** Until the checkpointer has seen the setting, a commit waits for no standby, although one may have the record. */
    @Test
    void doesNotAcknowledgeAppendThatTooFewStandbysHave() {
        try (PostgresServer primary = primary(Map.of());
                PostgresServer standby = primary.standby("a");
                Sql sql = new Sql(primary)) {
            // This function reports a position that the one standby has already flushed.
            sql.run("""
                    CREATE FUNCTION public.pg_logical_emit_message(boolean, text, text) RETURNS pg_lsn
                    RETURN pg_lsn '0/1'""");
            String checkpointer = sql.value("SELECT pid FROM pg_stat_activity WHERE backend_type = 'checkpointer'");
            new Command(List.of("kill", "-STOP", checkpointer))
                    .run("", Duration.ofSeconds(60))
                    .expectSuccess();
            nameStandbys(primary, sql, "ANY 2 (a, b)");
            sql.awaitTrue("SELECT sync_priority > 0 AND flush_lsn IS NOT NULL FROM pg_stat_replication");
            Map<String, String> config = twoCopies(primary, "10m");
            config.merge("url", "?options=-c%20search_path=public,pg_catalog", String::concat);
            try (Client client = new Client(1, config)) {
                assertThat(failure(client.append(0, "a")))
                        .hasMessageContaining("too few have confirmed")
                        .returns(Reason.TIMEOUT, failure -> failure.reason());
            }
        }
    }

    /** Such a user cannot see the positions of standbys. */
    @Test
    void acknowledgesAppendOfUserWithoutMonitoringRole() {
        try (PostgresServer primary = primary(SYNCHRONOUS);
                PostgresServer standby = primary.standby("standby");
                Sql sql = new Sql(primary)) {
            sql.run("CREATE USER plain PASSWORD 'p''ass word'; GRANT CREATE ON SCHEMA public TO plain");
            Map<String, String> config = twoCopies(primary, "10m");
            config.put("user", "plain");
            config.put("unverified-standbys", "true");
            try (Client client = new Client(1, config)) {
                assertThat(result(client.append(0, "a"))).isEqualTo(1);
            }
        }
    }

    @Test
    void refusesAWildcardStandbyAndAMissingRole() {
        try (PostgresServer primary = primary(SYNCHRONOUS);
                PostgresServer standby = primary.standby("standby");
                Sql sql = new Sql(primary)) {
            sql.run("CREATE USER plain PASSWORD 'p''ass word'; GRANT CREATE ON SCHEMA public TO plain");
            Map<String, String> plain = twoCopies(primary, "10m");
            plain.put("user", "plain");
            assertThatThrownBy(() -> new Client(1, plain).close()).hasMessageContaining("pg_read_all_stats");

            Map<String, String> config = twoCopies(primary, "10m");
            try (Client client = new Client(1, config)) {
                assertThat(result(client.append(0, "a"))).isEqualTo(1);
                nameStandbys(primary, sql, "*");
                assertThat(failure(client.append(1, "b"))).hasMessageContaining("has * instead of names");
            }
            assertThatThrownBy(() -> new Client(1, config).close()).hasMessageContaining("has * instead of names");

            config.put("unverified-standbys", "true");
            try (Client client = new Client(1, config)) {
                assertThat(result(client.append(1, "b"))).isEqualTo(2);
            }
        }
    }

    private static void nameStandbys(PostgresServer primary, Sql sql, String names) {
        primary.set("synchronous_standby_names", names);
        sql.awaitTrue("SELECT current_setting('synchronous_standby_names') = '" + names + "'");
        // Open a new session to wait for the settings reload. The server accepts the session only after it has signaled
        // all existing sessions to reload.
        new Sql(primary).close();
    }
}
