package dev.quoin.log.postgres;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.api.log.SharedLogProvider;
import dev.quoin.testkit.log.SharedLogConformance;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.postgres.PostgresPrograms;
import dev.quoin.tests.harness.postgres.PostgresServer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Runs the conformance kit against a real PostgreSQL server, located by {@link PostgresPrograms}. */
@Tag("full")
@Tag("gate")
class PostgresConformanceTest extends SharedLogConformance {
    @TempDir
    static Path folder;

    private static PostgresServer server;
    private static int number;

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

    @Override
    protected SharedLogProvider provider() {
        return new PostgresLogProvider();
    }

    @Override
    protected Map<String, String> newLog() {
        Map<String, String> config = new HashMap<>(Client.config(folder, server.endpoint()));
        config.put("table", "log_" + ++number);
        return config;
    }

    @Override
    protected Map<String, String> unreachable() {
        return Client.config(folder, Ports.free().clientEndpoint());
    }

    @Override
    protected Optional<Runnable> serviceRestart() {
        return Optional.of(() -> {
            server.kill();
            server.start();
        });
    }
}
