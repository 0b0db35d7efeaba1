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

/**
 * Tests that JSON gateway clients keep a lock when the member they use is killed. One client is plain Python and the
 * other is Patroni's.
 *
 * <p>{@code -Dquoin.patroni.python=FILE} names a Python interpreter with Patroni installed ({@code pip install
 * patroni[etcd3]}).
 */
class GatewayClientsIT {
    private static final String PATRONI = System.getProperty("quoin.patroni.python", "");
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    Path directory;

    @Test
    void pythonHoldsALock() {
        assumeTrue(runs("python3", "import http.client"), "no python3 on PATH");
        holdLock("python3", "main.py");
    }

    @Test
    void patroniHoldsALock() {
        assumeTrue(!PATRONI.isEmpty(), "no Patroni: name a Python that has it by -Dquoin.patroni.python=");
        assertThat(runs(PATRONI, "import patroni.dcs.etcd3"))
                .as("has Patroni: " + PATRONI)
                .isTrue();
        holdLock(PATRONI, "patroni_lock.py");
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
