package dev.quoin.backend.lmdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a process with too little address space for the default maximum size lowers the limit and logs it. */
@EnabledOnOs(OS.LINUX)
class LmdbFewAddressesTest {
    private static final String LIMIT = "24000000";

    @TempDir
    Path directory;

    @Test
    void lowersMaxSizeIfAddressSpaceIsLimited() throws Exception {
        Process process = new ProcessBuilder(
                        "sh",
                        "-c",
                        "ulimit -v " + LIMIT + " && exec \"$@\"",
                        "sh",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--enable-native-access=ALL-UNNAMED",
                        "-Xmx64m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Opening.class.getName(),
                        directory.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        assertThat(output).contains("not enough address space for --lmdb-max-size=68719476736");
    }

    /** Opens a store with the default configuration and writes to it. */
    static final class Opening {
        private static final Table TABLE = new Table(0, "records");

        private Opening() {}

        public static void main(String[] directory) {
            LmdbBackendProvider provider = new LmdbBackendProvider();
            try (StorageBackend backend = provider.open(
                    provider.configSpec().read(Map.of()),
                    new StorageBackendContext(Path.of(directory[0]), List.of(TABLE)))) {
                try (WriteTxn txn = backend.begin()) {
                    txn.put(TABLE, new byte[] {1}, new byte[100]);
                    txn.commit(1);
                }
                backend.sync();
            }
        }
    }
}
