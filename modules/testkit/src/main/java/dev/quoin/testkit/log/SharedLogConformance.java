package dev.quoin.testkit.log;

import dev.quoin.api.log.SharedLogProvider;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * The conformance kit for logs that are kept outside the cluster. Extend it, and supply the provider and the
 * configuration of a new log:
 *
 * <pre>{@code
 * class MyLogConformanceTest extends SharedLogConformance {
 *     protected SharedLogProvider provider() {
 *         return new MyLogProvider();
 *     }
 *
 *     protected Map<String, String> newLog() {
 *         return Map.of("url", SERVICE, "table", "log" + ++number);
 *     }
 * }
 * }</pre>
 *
 * <p>The tests are in the implemented interfaces, grouped by topic; {@code docs/spi/shared-log.md} specifies the rules.
 * The tests use real threads and time.
 */
public abstract class SharedLogConformance implements AppendCases, ReadCases, TrimCases, OutageCases, LocalLogCases {
    private LogHarness harness;

    /** Constructor for subclasses. */
    @SuppressWarnings("NullAway.Init") // JUnit calls open before each test
    protected SharedLogConformance() {}

    /** Returns the provider under test. */
    protected abstract SharedLogProvider provider();

    /** Returns a configuration that names an unused log. Called once for each test. */
    protected abstract Map<String, String> newLog();

    /** Returns a configuration that names an unreachable service; empty if the log needs no service. */
    protected Map<String, String> unreachable() {
        return Map.of();
    }

    /**
     * Returns an action that restarts the service with the same address and data, and waits until it accepts appends.
     * If the result is empty, the kit does not check reconnection.
     */
    protected Optional<Runnable> serviceRestart() {
        return Optional.empty();
    }

    /**
     * Returns configurations that reach a log through faulty proxies. Each proxy lets the service store the first
     * append, and then replaces the response with an error. Include an error that your plugin does not know. If the
     * result is empty, the kit does not check how failures are classified.
     *
     * @param log a result of {@link #newLog}
     */
    protected List<Map<String, String>> failingProxies(Map<String, String> log) {
        return List.of();
    }

    @Override
    public LogHarness harness() {
        return harness;
    }

    @BeforeEach
    void begin() {
        harness = new LogHarness(provider(), newLog(), unreachable(), serviceRestart(), this::failingProxies);
    }

    @AfterEach
    void end() {
        harness.close();
    }
}
