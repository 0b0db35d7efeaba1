package dev.quoin.server.utl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OutputLinesTest {
    private static final int MANY = 100_000;

    @Test
    void allLinesArriveInTheirOrder() {
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        try (OutputLines lines = new OutputLines(new PrintStream(written, true, StandardCharsets.UTF_8))) {
            for (int i = 0; i < MANY; i++) {
                lines.line().append("zeile ä ").append(i);
            }
        }
        Stream<String> expected = IntStream.range(0, MANY).mapToObj(i -> "zeile ä " + i + "\n");
        assertThat(written.toString(StandardCharsets.UTF_8)).isEqualTo(String.join("", expected.toList()));
    }
}
