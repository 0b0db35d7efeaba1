package dev.quoin.testkit.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.host.Disk;
import dev.quoin.api.host.DiskFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests that the view of the synced files shows only names and bytes that survive every crash. */
class SyncedDiskTest {
    private static final Path ROOT = Path.of("/");
    private static final Path FILE = Path.of("/file");

    private final SimHost host = SimHost.alone(1);
    private final SimDisk disk = host.disk();
    private final Disk synced = disk.synced();

    @Test
    void showsANameBetweenItsSyncAndItsRemoval() throws IOException {
        disk.open(FILE).sync();
        assertThat(synced.list(ROOT)).isEmpty();
        disk.syncDirectory(ROOT);
        assertThat(synced.list(ROOT)).containsExactly(FILE);
        disk.delete(FILE);
        assertThat(synced.exists(FILE)).isFalse();
    }

    @Test
    void showsBytesOnceTheirSyncHasEnded() throws IOException {
        DiskFile file = disk.open(FILE);
        disk.syncDirectory(ROOT);
        file.write(ByteBuffer.allocate(3), 0);
        disk.stallSyncsUntil(Duration.ofSeconds(2).toNanos());
        host.startAgent("writer", 2, () -> {}).offer(() -> {
            try {
                file.sync();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });

        host.simulation().runFor(Duration.ofSeconds(1));
        assertThat(synced.openForRead(FILE).size()).isZero();
        host.simulation().runFor(Duration.ofSeconds(1));
        assertThat(synced.openForRead(FILE).size()).isEqualTo(3);
    }
}
