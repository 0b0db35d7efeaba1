package dev.quoin.cli.print;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;

class ProgressTest {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(bytes, true, UTF_8);

    @Test
    void showsElapsedTimeUntilClosed() {
        Progress progress = Progress.elapsed(out, "working");
        progress.tick();
        progress.close();
        assertThat(bytes.toString(UTF_8)).containsPattern("working: \\d+ s elapsed");
        bytes.reset();
        progress.tick();
        assertThat(bytes.size()).isZero();
    }

    @Test
    void stopsShowingElapsedTimeOnceThereIsProgress() {
        try (Progress progress = Progress.elapsed(out, "working")) {
            progress.show(1, 10);
            bytes.reset();
            progress.tick();
            assertThat(bytes.size()).isZero();
        }
    }
}
