package dev.quoin.log.postgres;

import static dev.quoin.log.postgres.Client.failure;
import static dev.quoin.log.postgres.Client.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.tests.harness.postgres.PostgresPrograms;
import dev.quoin.tests.harness.postgres.PostgresServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests failover to a standby, with and without loss of the last records. */
@Tag("full")
class FailoverTest {
    @TempDir
    Path folder;

    private PostgresServer primary;
    private PostgresServer standby;

    @BeforeEach
    void start() {
        assumeTrue(PostgresPrograms.find().isPresent(), PostgresPrograms.missing());
        primary = PostgresServer.primary(PostgresPrograms.find().orElseThrow(), Map.of());
        standby = primary.standby("standby");
    }

    @AfterEach
    void stop() {
        if (standby != null) {
            standby.close();
            primary.close();
        }
    }

    private Client client(long member) {
        return new Client(member, Client.config(folder, primary.endpoint() + "," + standby.endpoint()));
    }

    /** Returns a client that requires synchronous standbys. Its timeout exceeds that of the test. */
    private Client replicatedClient(PostgresServer first, PostgresServer second) {
        Map<String, String> config = new HashMap<>(Client.config(folder, first.endpoint() + "," + second.endpoint()));
        config.put("one-copy", "false");
        config.put("timeout", "10m");
        return new Client(1, config);
    }

    private static void awaitSynchronous(PostgresServer server, String name) {
        server.set("synchronous_standby_names", name);
        try (Sql sql = new Sql(server)) {
            sql.awaitTrue("SELECT count(*) = 1 FROM pg_stat_replication WHERE sync_state = 'sync'");
            // Commits wait for the standby only after the checkpointer has seen the setting.
            sql.run("CHECKPOINT");
        }
    }

    /** Retries a call after each failure that is known to have had no effect, as a consensus engine does. */
    private static <T> T untilReached(Supplier<CompletableFuture<T>> question) {
        while (true) {
            try {
                return question.get().join();
            } catch (CompletionException e) {
                ClusterException cause = (ClusterException) e.getCause();
                if (cause.reason() != Reason.IO) {
                    throw cause;
                }
            }
        }
    }

    @Test
    void keepsAcknowledgedRecordsAfterFailover() {
        primary.set("synchronous_standby_names", "standby");
        try (Client client = client(1);
                Sql sql = new Sql(primary)) {
            sql.awaitTrue("SELECT current_setting('synchronous_standby_names') <> ''");
            result(client.append(0, "a", "b"));
            assertThat(result(client.read(0))).containsExactly("a", "b");
            primary.kill();
            standby.promote();
            client.append(2, "perhaps").exceptionally(lost -> 0L).join();
            long last = untilReached(() -> client.append(2, "c"));
            assertThat(untilReached(() -> client.read(last - 1))).containsExactly("c");
        }
    }

    @Test
    void ignoresPromotedServerWithoutStandbys() {
        awaitSynchronous(primary, "standby");
        try (PostgresServer stray = primary.standby("stray");
                Client running = replicatedClient(stray, primary)) {
            stray.promote();
            result(running.append(0, "a"));
            // The reader connects only now, and finds both primaries.
            assertThat(result(running.read(0))).containsExactly("a");
            try (Client restarted = replicatedClient(stray, primary)) {
                assertThat(result(restarted.append(1, "b"))).isEqualTo(2);
            }
        }
    }

    @Test
    void unprivilegedClientIgnoresPromotedServerWithAsynchronousStandby() {
        try (Sql sql = new Sql(primary)) {
            sql.run("CREATE USER plain PASSWORD $$" + PostgresServer.PASSWORD + "$$");
            sql.run("GRANT CREATE ON SCHEMA public TO plain");
        }
        awaitSynchronous(primary, "standby");
        try (PostgresServer stray = primary.standby("stray")) {
            stray.promote();
            stray.set("synchronous_standby_names", "standby");
            Map<String, String> config =
                    new HashMap<>(Client.config(folder, stray.endpoint() + "," + primary.endpoint()));
            config.putAll(
                    Map.of("one-copy", "false", "timeout", "10m", "user", "plain", "unverified-standbys", "true"));
            try (var _ = stray.standby("archive");
                    Sql sql = new Sql(stray)) {
                sql.awaitTrue("SELECT count(*) = 1 FROM pg_stat_replication WHERE state = 'streaming'");
                try (Client client = new Client(1, config)) {
                    assertThat(result(client.append(0, "a"))).isOne();
                    // The probes of the promoted server must end, and must not count as commits.
                    sql.awaitTrue("SELECT count(*) = 0 FROM pg_stat_activity WHERE usename = 'plain'");
                    assertThat(result(client.read(0))).containsExactly("a");
                }
            }
        }
    }

    @Test
    void refusesToChooseBetweenPrimariesWithOneCopy() {
        try (Client running = client(1)) {
            replicateFirstRecord(running);
            standby.promote();
            try (Client restarted = client(2)) {
                assertThat(failure(restarted.append(1, "forked"))).hasMessageContaining("are both primaries");
                assertThat(result(running.append(1, "b"))).isEqualTo(2);
                standby.kill();
                assertThat(result(restarted.append(2, "c"))).isEqualTo(3);
            }
        }
    }

    @Test
    void restartedClientIgnoresFormerPrimary() {
        awaitSynchronous(primary, "standby");
        try (Client client = client(1)) {
            replicateFirstRecord(client);
        }
        standby.promote();
        try (var _ = standby.standby("second")) {
            awaitSynchronous(standby, "second");
            try (Client restarted = replicatedClient(primary, standby)) {
                assertThat(result(restarted.append(1, "b"))).isEqualTo(2);
                standby.kill();
                // The reader has not connected before, so only the appender has seen the later timeline.
                assertThat(failure(restarted.read(0))).hasMessageContaining("former primary");
            }
        }
    }

    /** The timeout exceeds that of the test, so only the discovery of the promotion can end the waits. */
    @Test
    void leavesStuckPrimaryBeforeTimeout() {
        awaitSynchronous(primary, "standby");
        try (Client client = replicatedClient(primary, standby);
                Sql blocker = new Sql(primary)) {
            replicateFirstRecord(client);
            assertThat(result(client.read(0))).containsExactly("a");
            CompletableFuture<List<String>> read = client.read(1);
            blocker.run("BEGIN; " + new LogTable("quoin_log").lock());
            CompletableFuture<Long> stuck = client.append(1, "stuck");
            blocker.awaitTrue("SELECT count(*) = 1 FROM pg_locks WHERE NOT granted");

            standby.promote();

            try (var _ = standby.standby("second")) {
                awaitSynchronous(standby, "second");
                assertThat(failure(stuck).reason()).isEqualTo(Reason.TIMEOUT);
                assertThat(failure(read).reason()).isEqualTo(Reason.IO);
                assertThat(result(client.append(1, "b"))).isEqualTo(2);
                assertThat(result(client.read(1))).containsExactly("b");
            }
        }
    }

    @Test
    void startsWithoutWaitingForSilentHost() throws IOException {
        awaitSynchronous(primary, "standby");
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Map<String, String> config = new HashMap<>(
                    Client.config(folder, "127.0.0.1:" + silent.getLocalPort() + "," + primary.endpoint()));
            // The TLS negotiation has a short timeout of its own.
            config.putAll(Map.of("one-copy", "false", "timeout", "10m", "url", config.get("url") + "?sslmode=disable"));
            try (Client client = new Client(1, config)) {
                assertThat(result(client.append(0, "a"))).isOne();
            }
        }
    }

    @Test
    void shortLogIsLossOnlyWithSynchronousStandbys() {
        awaitSynchronous(primary, "standby");
        Map<String, String> config = new HashMap<>(Client.config(folder, primary.endpoint()));
        config.put("one-copy", "false");
        try (Client client = new Client(1, config)) {
            result(client.append(0, "a"));
            assertThat(failure(client.read(2)).reason()).isEqualTo(Reason.CORRUPT);
            standby.kill();
            assertThat(failure(client.read(2)).reason()).isEqualTo(Reason.IO);
        }
    }

    private void replicateFirstRecord(Client client) {
        result(client.append(0, "a"));
        try (Sql sql = new Sql(primary)) {
            sql.awaitTrue("SELECT count(*) = 1 FROM pg_stat_replication WHERE replay_lsn = pg_current_wal_lsn()");
        }
    }

    @Test
    void stopsReadingAfterRecordLoss() {
        try (Client client = client(1);
                Sql sql = new Sql(primary)) {
            result(client.append(0, "a", "b"));
            sql.awaitTrue("SELECT count(*) = 1 FROM pg_stat_replication WHERE replay_lsn = pg_current_wal_lsn()");
            standby.kill();
            result(client.append(2, "c"));
            assertThat(result(client.read(0))).containsExactly("a", "b", "c");
            primary.kill();
            standby.start();
            standby.promote();

            assertThatThrownBy(() -> untilReached(() -> client.read(3))).hasMessageContaining("ends at 2 and held 3");
            client.append(3, "perhaps").exceptionally(lost -> 0L).join();
            assertThat(failure(client.append(3, "d")).reason()).isEqualTo(Reason.CORRUPT);
            assertThat(untilReached(() -> client.read(1))).containsExactly("b");
        }
    }
}
