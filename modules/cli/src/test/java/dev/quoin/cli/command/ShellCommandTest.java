package dev.quoin.cli.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.cli.text.Raw;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ShellCommandTest {
    @Test
    void shellReadsEveryWordAsTheOriginalBytes() throws IOException {
        List<String> words = Stream.concat(
                        IntStream.range(1, 256).mapToObj(each -> "a" + (char) each + "7"),
                        Stream.of(
                                "",
                                "~",
                                "$(false)",
                                "'\\\"",
                                "\\\n'",
                                Raw.ofText("\u00e9 \u202e"),
                                Raw.ofText("\u00e9")))
                .toList();
        String quoted = words.stream().map(ShellCommand::word).collect(Collectors.joining(" "));
        assertThat(quoted).doesNotContainPattern("\\p{C}");

        Process shell = new ProcessBuilder("bash").start();
        try (OutputStream script = shell.getOutputStream()) {
            script.write(("printf '%s\\0' " + quoted).getBytes(UTF_8));
        }

        assertThat(new String(shell.getInputStream().readAllBytes(), ISO_8859_1))
                .isEqualTo(String.join("\0", words) + "\0");
    }

    @Test
    void appendedFlagsPrecedeTheSeparator() throws ParseException {
        Command root = new Command("", "", "").flags(Flag.string("by", "", "")).does(_ -> {});

        Arguments separated = Arguments.read(root, "tool", List.of("--by", "--", "--", "--x"));
        assertThat(ShellCommand.of(separated) + " --more" + ShellCommand.afterFlags(separated))
                .isEqualTo("tool --by -- --more -- --x");
        assertThat(ShellCommand.afterFlags(Arguments.read(root, "tool", List.of("--by", "--", "x"))))
                .isEmpty();
    }
}
