package dev.quoin.testkit.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.DiskFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests crashes during and after a sync that takes virtual time. */
class SlowSyncTest {
    private static final Path FILE = Path.of("/d/f");

    @Test
    void crashDuringSyncMayLoseData() throws IOException {
        Set<Long> sizes = new TreeSet<>();
        for (int seed = 0; seed < 50; seed++) {
            sizes.add(sizeAfterCrash(seed, Duration.ZERO));
        }
        assertThat(sizes).containsExactly(0L, 3L);
    }

    @Test
    void syncedDataSurvivesCrash() throws IOException {
        for (int seed = 0; seed < 50; seed++) {
            assertThat(sizeAfterCrash(seed, Duration.ofMillis(1))).isEqualTo(3);
        }
    }

    /** After a write, sync, rename and directory sync, the new name never refers to incomplete content. */
    @Test
    void aNewNameNeverLeadsToLostContent() throws IOException {
        Set<String> outcomes = new TreeSet<>();
        for (int seed = 0; seed < 400; seed++) {
            SimHost host = SimHost.alone(seed);
            host.disk().createDirectories(FILE.getParent());
            host.disk().settle();
            host.disk().setMaxSyncNanos(1_000_000);
            Agent agent = host.startAgent("disk", 8, () -> {});
            agent.offer(() -> replace(host));
            host.simulation().runFor(Duration.ofNanos(seed * 5_000L));
            host.crash();
            boolean there = host.disk().exists(FILE);
            outcomes.add(there ? "size " + host.disk().openForRead(FILE).size() : "none");
        }
        assertThat(outcomes).containsExactly("none", "size 3");
    }

    private static void replace(SimHost host) {
        Path draft = FILE.resolveSibling("draft");
        try (DiskFile file = host.disk().open(draft)) {
            file.write(ByteBuffer.wrap(new byte[3]), 0);
            file.sync();
            host.disk().rename(draft, FILE);
            host.disk().syncDirectory(FILE.getParent());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The previous process died while its sync was still in progress. */
    @Test
    void dataSyncedByNextProcessSurvivesCrash() throws IOException {
        for (int seed = 0; seed < 200; seed++) {
            SimHost host = SimHost.alone(seed);
            host.disk().createDirectories(FILE.getParent());
            host.disk().settle();
            host.disk().setMaxSyncNanos(10_000_000);
            host.startAgent("disk", 8, () -> {}).offer(() -> replace(host));
            host.simulation().runFor(Duration.ZERO);
            host.kill();
            host.disk().setMaxSyncNanos(0);
            try (DiskFile file = host.disk().open(FILE)) {
                file.sync();
            }
            host.disk().syncDirectory(FILE.getParent());
            host.crash();
            assertThat(host.disk().openForRead(FILE).size()).as("seed %d", seed).isEqualTo(3);
        }
    }

    /** The killed task had run ahead, and had already replaced the first version. */
    @Test
    void replacedFileKeepsItsSyncedContentAfterKillAndCrash() throws IOException {
        for (int seed = 0; seed < 50; seed++) {
            SimHost host = SimHost.alone(seed);
            host.disk().createDirectories(FILE.getParent());
            host.disk().settle();
            host.disk().setMaxSyncNanos(10_000_000);
            host.startAgent("disk", 8, () -> {}).offer(() -> {
                replace(host);
                replace(host);
            });
            host.simulation().runFor(Duration.ZERO);
            host.kill();
            host.crash();
            assertThat(host.disk().openForRead(FILE).size()).as("seed %d", seed).isEqualTo(3);
        }
    }

    private static long sizeAfterCrash(int seed, Duration later) throws IOException {
        SimHost host = SimHost.alone(seed);
        host.disk().createDirectories(FILE.getParent());
        host.disk().open(FILE).close();
        host.disk().settle();
        host.disk().setMaxSyncNanos(1_000_000);
        Agent agent = host.startAgent("disk", 8, () -> {});
        agent.offer(() -> writeAndSync(host));
        host.simulation().runFor(later);
        host.crash();
        return host.disk().openForRead(FILE).size();
    }

    private static void writeAndSync(SimHost host) {
        try (DiskFile file = host.disk().open(FILE)) {
            file.write(ByteBuffer.wrap(new byte[3]), 0);
            file.sync();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
