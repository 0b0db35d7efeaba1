package dev.quoin.backend.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.testkit.storage.StorageFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** A volume of 320 MiB in memory, whose free space a ballast file takes. */
final class NearlyFullVolume {
    private NearlyFullVolume() {}

    /** Fills a store, leaves only some megabytes free, and runs a test. Skips it if the user may not mount. */
    static void run(
            StorageFixture fixture, long freeMegabytes, Consumer<StorageBackend> fill, Consumer<StorageBackend> test)
            throws Exception {
        Path directory = fixture.folder();
        assumeTrue(
                succeeds("mount", "-t", "tmpfs", "-o", "size=320m", "tmpfs", directory.toString()),
                "this user may not mount a file system");
        try (StorageBackend backend = fixture.open()) {
            fill.accept(backend);
            String bytes = Long.toString(directory.toFile().getUsableSpace() - (freeMegabytes << 20));
            String ballast = directory.resolve("ballast").toString();
            assertThat(succeeds("fallocate", "-l", bytes, ballast)).isTrue();
            test.accept(backend);
        } finally {
            var _ = succeeds("umount", "-l", directory.toString());
        }
    }

    private static boolean succeeds(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command).start().waitFor() == 0;
    }
}
