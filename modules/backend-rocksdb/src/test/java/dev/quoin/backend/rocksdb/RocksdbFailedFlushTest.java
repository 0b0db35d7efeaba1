package dev.quoin.backend.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a flush that starts although the disk is full, which makes RocksDB reject writes until it has recovered. */
@Tag("full")
class RocksdbFailedFlushTest {
    private static final Table TABLE = new Table(0, "one", false);
    private static final Duration TIMEOUT = Duration.ofSeconds(40);
    private static final long RETRY_NANOS = 100_000_000;

    @TempDir
    Path volume;

    @Test
    void recoversWhileSyncsAreRetried() throws Exception {
        assumeTrue(
                run("mount", "-t", "tmpfs", "-o", "size=128m", "tmpfs", volume.toString()),
                "this user may not mount a file system");
        RocksdbBackendProvider provider = new RocksdbBackendProvider();
        try (StorageBackend backend = provider.open(
                provider.configSpec().read(Map.of("memtable-size", "1MiB")),
                new StorageBackendContext(Files.createDirectory(volume.resolve("store")), List.of(TABLE)))) {
            Path ballast = volume.resolve("ballast");
            assertThat(run(
                            "fallocate",
                            "-l",
                            Long.toString(volume.toFile().getUsableSpace() - (256 << 10)),
                            ballast.toString()))
                    .isTrue();
            Thread writer = Thread.ofPlatform().daemon().start(() -> write(backend));
            await("a write is rejected", () -> LockSupport.getBlocker(writer) instanceof CommitPath);

            Files.delete(ballast);

            await("the writes continue", () -> syncs(backend) && !writer.isAlive());
            assertThat(backend.sync()).isEqualTo(64);
        } finally {
            var _ = run("umount", "-l", volume.toString());
        }
    }

    /** Each flush fits, but a compaction does not, so level 0 grows until RocksDB stalls writes. */
    @Test
    @Timeout(value = 40, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void toolFailsIfWritesWaitForCompactionThatDoesNotFit() throws Exception {
        assumeTrue(
                run("mount", "-t", "tmpfs", "-o", "size=128m", "tmpfs", volume.toString()),
                "this user may not mount a file system");
        RocksdbBackendProvider provider = new RocksdbBackendProvider();
        try (StorageBackend backend = provider.open(
                provider.configSpec().read(Map.of()),
                new StorageBackendContext(Files.createDirectory(volume.resolve("store")), List.of(TABLE)))) {
            assertThat(backend.failWhenFull()).isTrue();
            String bytes = Long.toString(volume.toFile().getUsableSpace() - (6 << 20));
            assertThat(run("fallocate", "-l", bytes, volume.resolve("ballast").toString()))
                    .isTrue();

            assertThatThrownBy(() -> {
                        for (int index = 1; index <= 200; index++) {
                            try (WriteTxn txn = backend.begin()) {
                                txn.put(TABLE, new byte[1], new byte[1]);
                                txn.commit(index);
                            }
                            backend.sync();
                        }
                    })
                    .hasMessageContaining("No space left on device: a necessary compaction");
        } finally {
            var _ = run("umount", "-l", volume.toString());
        }
    }

    private static void write(StorageBackend backend) {
        Random random = new Random(1);
        for (int index = 1; index <= 64; index++) {
            byte[] value = new byte[256 << 10];
            random.nextBytes(value);
            try (WriteTxn txn = backend.begin()) {
                txn.put(TABLE, new byte[] {(byte) index}, value);
                txn.commit(index);
            }
        }
    }

    private static boolean syncs(StorageBackend backend) {
        try {
            return backend.sync() > 0;
        } catch (StorageException e) {
            assertThat(e.kind()).isEqualTo(StorageException.Kind.FULL);
            return false;
        }
    }

    private static void await(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(deadline - System.nanoTime()).as(what).isPositive();
            LockSupport.parkNanos(RETRY_NANOS);
        }
    }

    private static boolean run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command).start().waitFor() == 0;
    }
}
