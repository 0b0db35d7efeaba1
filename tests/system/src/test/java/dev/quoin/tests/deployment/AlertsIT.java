package dev.quoin.tests.deployment;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Programs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the alerts fire exactly when they should. Requires Prometheus's {@code promtool} on {@code PATH}. */
class AlertsIT {
    private static final String CASES = "alerts-test.yaml";

    @TempDir
    private Path directory;

    @Test
    void alertsFireAsExpected() throws IOException {
        String promtool = Programs.onPath("promtool").map(Path::toString).orElse("");
        assumeTrue(!promtool.isEmpty(), "no promtool on PATH: the alerts are not tried");
        Files.copy(Image.DEPLOY.resolve("monitoring/alerts.yaml"), directory.resolve("alerts.yaml"));
        try (InputStream cases = Objects.requireNonNull(AlertsIT.class.getResourceAsStream(CASES))) {
            Files.copy(cases, directory.resolve(CASES));
        }
        new Command(List.of(promtool, "test", "rules", directory.resolve(CASES).toString()))
                .run("", Duration.ofMinutes(1))
                .expectSuccess();
    }
}
