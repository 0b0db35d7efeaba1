package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Command;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that JSON gateway clients keep a lock when the member they use is killed. The clients are plain Python,
 * Patroni's and OpenStack's etcd3gw.
 *
 * <p>{@code QUOIN_GATEWAY_PYTHON} names a Python interpreter that has {@code tests/clients/gateway/requirements.txt}.
 */
class GatewayClientsIT {
    private static final String PYTHON = System.getenv().getOrDefault("QUOIN_GATEWAY_PYTHON", "");
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    Path directory;

    @Test
    void pythonHoldsALock() {
        assumeTrue(runs("python3", "import http.client"), "no python3 on PATH");
        holdLock("python3", "main.py");
    }

    @ParameterizedTest
    @ValueSource(strings = {"patroni_lock.py", "etcd3gw_watch.py"})
    void libraryHoldsALockAndWatchesLargeValues(String program) {
        assumeTrue(!PYTHON.isEmpty(), "QUOIN_GATEWAY_PYTHON does not name a Python with Patroni and etcd3gw");
        holdLock(PYTHON, program);
    }

    private static boolean runs(String python, String line) {
        try {
            return new Command(List.of(python, "-c", line)).run("", TIMEOUT).exitCode() == 0;
        } catch (UncheckedIOException notThere) {
            return false;
        }
    }

    private void holdLock(String python, String program) {
        String file = Path.of("../clients/gateway", program)
                .toAbsolutePath()
                .normalize()
                .toString();
        try (Members members = Members.start(directory, 3);
                BackgroundCommand client = new Command(
                                List.of("sh", "-c", "exec \"$0\" \"$@\" 2>&1", python, file, members.endpoints()))
                        .background()) {
            String asked = client.output()
                    .awaitLine(line -> line.startsWith("kill "), TIMEOUT, "the lock")
                    .substring("kill ".length());
            members.all().stream()
                    .filter(member -> member.spec().ports().clientEndpoint().equals(asked))
                    .findFirst()
                    .orElseThrow()
                    .kill();
            client.type("killed");
            List<String> said = client.output().toEnd(TIMEOUT);
            said.stream()
                    .filter(line -> line.startsWith("ok "))
                    .forEach(line -> System.out.println(program + ": " + line));
            assertThat(said).contains("ok succession");
        }
    }
}
