package dev.quoin.benchmarks.compare;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.quoin.benchmarks.server.ServerSpec;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class SnapshotSetupTest {
    private static void check(String... flags) {
        SnapshotSetup.checkFlags(new ServerSpec("etcd", Path.of("etcd"), List.of(flags), false));
    }

    @Test
    void refusesFlagsThatMoveOrExportData() {
        for (String flag : List.of(
                "--data-dir",
                "-wal-dir",
                "--config-file",
                "--backup-url",
                "--log",
                "--listen-client-urls",
                "--redis-listen-urls")) {
            assertThatIllegalArgumentException().isThrownBy(() -> check(flag, "other"));
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> check(flag + "=secret"))
                    .withMessageContaining(flag + " of etcd")
                    .withMessageNotContaining("secret");
        }
    }

    @Test
    void acceptsOtherFlags() {
        assertThatCode(() -> check("--backend=lmdb", "--log-level=warn", "--plugin-dir=plugins"))
                .doesNotThrowAnyException();
    }
}
