package dev.quoin.ctl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.cli.command.CommandLine;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;

/** Runs {@code quoinctl} in this process, and checks the result. */
final class CommandAssertions {
    private CommandAssertions() {}

    /** Checks that a command line prints the text, and that it exits with 0 only if it should pass. */
    static void assertResult(String line, boolean passes, String text) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream usual = System.out;
        try (PrintStream out = new PrintStream(output, true, ISO_8859_1)) {
            System.setOut(out);
            int code =
                    new CommandLine(Commands.root("quoinctl"), "quoinctl", out, out).execute(List.of(line.split(" ")));

            assertThat(output.toString(ISO_8859_1)).contains(text);
            assertThat(code == 0).isEqualTo(passes);
        } finally {
            System.setOut(usual);
        }
    }
}
