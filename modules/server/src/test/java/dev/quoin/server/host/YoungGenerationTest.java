package dev.quoin.server.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.host.SimHost;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class YoungGenerationTest {
    private final SimHost host = SimHost.alone(1);
    private final ModelSpace space = new ModelSpace();

    @Test
    void growsOnlyWithFrequentCollections() {
        new YoungGeneration(host.startAgent("heap", 2, () -> {}), space).start();
        collectEvery(Duration.ofMillis(700));
        assertThat(space.enlargements).isZero();
        collectEvery(Duration.ofMillis(100));
        assertThat(space.enlargements).isPositive();
    }

    @Test
    void pausesIfItCannotGrow() {
        space.grows = false;
        new YoungGeneration(host.startAgent("heap", 2, () -> {}), space).start();
        collectEvery(Duration.ofMillis(100));
        assertThat(space.enlargements).isOne();
        host.simulation().runFor(Duration.ofMinutes(1));
        collectEvery(Duration.ofMillis(100));
        assertThat(space.enlargements).isEqualTo(2);
    }

    @Test
    void serialCollectorGrowsAndShrinksIt() throws Exception {
        Process java = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-Xms24m",
                        "-Xmx1g",
                        "-XX:NewRatio=2",
                        "-XX:MinHeapFreeRatio=20",
                        "-XX:MaxHeapFreeRatio=40",
                        "-XX:-ShrinkHeapInSteps",
                        "--class-path=" + System.getProperty("java.class.path"),
                        RealHeap.class.getName())
                .redirectErrorStream(true)
                .start();
        String output = new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(java.waitFor()).as(output).isZero();
    }

    private void collectEvery(Duration interval) {
        for (int i = 0; i < 100; i++) {
            space.collected = true;
            host.simulation().runFor(interval);
        }
    }

    /** Runs in a JVM with the launcher's heap options. */
    static final class RealHeap {
        private static final int MEBI = 1 << 20;
        private static final byte[] LIVE = new byte[8 * MEBI];

        private RealHeap() {}

        public static void main(String[] arguments) {
            YoungGeneration.Space young = new YoungGeneration.Serial();
            assertThat(young.enlarge()).isTrue();
            assertThat(edenBytes()).isBetween(24L * MEBI, 64L * MEBI);
            assertThat(young.wasCollected()).isTrue();
            assertThat(young.wasCollected()).isFalse();
            System.gc();
            assertThat(edenBytes()).isLessThan(2L * LIVE.length);
        }

        private static long edenBytes() {
            return ManagementFactory.getMemoryPoolMXBeans().stream()
                    .filter(pool -> pool.getName().equals("Eden Space"))
                    .mapToLong(pool -> pool.getUsage().getCommitted())
                    .sum();
        }
    }

    private static final class ModelSpace implements YoungGeneration.Space {
        boolean collected;
        boolean grows = true;
        int enlargements;

        @Override
        public boolean wasCollected() {
            boolean was = collected;
            collected = false;
            return was;
        }

        @Override
        public boolean enlarge() {
            enlargements++;
            return grows;
        }
    }
}
