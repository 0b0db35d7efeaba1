package dev.quoin.ctl.run;

import dev.quoin.cli.text.Raw;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.TerminalBuilder;
import org.jspecify.annotations.Nullable;

/** Reads input lines as byte strings, with line editing and history if the input is a terminal. */
public abstract class Lines {

    /**
     * Returns the next line without its terminator, or null at the end of input. A final line that has no terminator is
     * dropped.
     */
    public abstract @Nullable String next() throws IOException;

    /** Returns a reader for standard input. */
    @SuppressWarnings("SystemConsoleNull") // Since JDK 25 it is null again without a terminal.
    public static Lines open() throws IOException {
        java.io.Console console = System.console();
        return console != null && console.isTerminal() ? new Edited() : new Piped();
    }

    private static final class Piped extends Lines {
        private final BufferedReader input =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.ISO_8859_1));

        @Override
        public @Nullable String next() throws IOException {
            StringBuilder line = new StringBuilder();
            for (int each = input.read(); each >= 0; each = input.read()) {
                if (each == '\n') {
                    return line.toString();
                }
                line.append((char) each);
            }
            return null;
        }
    }

    private static final class Edited extends Lines {
        private final LineReader reader;

        /**
         * The lines that were typed before the line editor started. They are saved here because they would be lost when
         * the terminal changes mode.
         */
        private final Deque<String> early = new ArrayDeque<>();

        Edited() throws IOException {
            byte[] typed = System.in.readNBytes(System.in.available());
            new String(typed, StandardCharsets.ISO_8859_1).lines().forEach(early::add);
            reader = LineReaderBuilder.builder()
                    .terminal(TerminalBuilder.builder().system(true).build())
                    .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                    .build();
        }

        @Override
        public @Nullable String next() {
            System.out.flush();
            if (!early.isEmpty()) {
                return early.poll();
            }
            try {
                return Raw.ofText(reader.readLine());
            } catch (EndOfFileException | UserInterruptException e) {
                return null;
            }
        }
    }
}
