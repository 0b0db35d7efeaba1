package dev.quoin.log.postgres;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.api.log.SharedLogProvider;
import dev.quoin.testkit.log.SharedLogConformance;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.postgres.PostgresPrograms;
import dev.quoin.tests.harness.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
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

    private final List<FailingProxy> proxies = new ArrayList<>();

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

    /**
     * The errors are those of Pgpool-II, of a full WAL volume, of a conflict with recovery, of a lock timeout, and of
     * no known kind.
     */
    @Override
    protected List<Map<String, String>> failingProxies(Map<String, String> log) {
        List<Map<String, String>> configs = new ArrayList<>();
        for (String severity : List.of("FATAL", "ERROR")) {
            for (String state : List.of("XX000", "53100", "40001", "55P03", "ZZ999")) {
                FailingProxy proxy = new FailingProxy(server.endpoint(), severity, state);
                proxies.add(proxy);
                Map<String, String> config = new HashMap<>(log);
                config.put("url", proxy.url());
                configs.add(config);
            }
        }
        return configs;
    }

    @AfterEach
    void closeProxies() throws IOException {
        for (FailingProxy proxy : proxies) {
            proxy.close();
        }
    }

    @Override
    protected Optional<Runnable> serviceRestart() {
        return Optional.of(() -> {
            server.kill();
            server.start();
        });
    }
}
