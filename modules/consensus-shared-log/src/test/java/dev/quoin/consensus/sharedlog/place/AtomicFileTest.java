package dev.quoin.consensus.sharedlog.place;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.host.SimDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class AtomicFileTest {
    private static final Path DIRECTORY = Path.of("/log");

    /** A crash keeps unsynced changes at random, so each seed is another chance to lose one. */
    @Test
    void creationAndDeletionSurviveCrash() throws IOException {
        for (int seed = 0; seed < 30; seed++) {
            SimDisk disk = new SimDisk(new SplittableRandom(seed));
            disk.createDirectories(DIRECTORY);
            disk.settle();
            AtomicFile file = new AtomicFile(disk, DIRECTORY, "mark");
            for (boolean exists : new boolean[] {true, false}) {
                file.setExists(exists);
                disk.crash();
                assertThat(file.exists()).as("seed %d", seed).isEqualTo(exists);
            }
        }
    }
}
