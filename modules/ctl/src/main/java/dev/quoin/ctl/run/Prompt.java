package dev.quoin.ctl.run;

import dev.quoin.cli.text.Raw;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;

/** Prompts the user for input. */
public final class Prompt {
    private Prompt() {}

    /**
     * Prompts for a password and returns it as a byte string. Reads from the terminal without echo or, if there is no
     * terminal, reads a line from standard input.
     */
    @SuppressWarnings("SystemConsoleNull") // Since JDK 25 it is null again without a terminal.
    public static String password(String prompt) {
        Console console = System.console();
        if (console != null && console.isTerminal()) {
            System.out.flush();
            return Signals.withShutdownHooks(() -> {
                char[] typed = console.readPassword("%s", Raw.text(prompt));
                return typed == null ? "" : Raw.ofText(new String(typed));
            });
        }
        System.out.print(prompt);
        StringBuilder line = new StringBuilder();
        try {
            for (int each = System.in.read(); each >= 0 && each != '\n'; each = System.in.read()) {
                line.append((char) each);
            }
        } catch (IOException e) {
            // Use the input that was read so far.
        }
        System.out.println();
        return line.toString();
    }

    /**
     * Returns the first word of a line as a byte string. Stops reading right after the word, because further reads
     * could block on a terminal or an open pipe.
     */
    public static String word(InputStream input) throws IOException {
        StringBuilder word = new StringBuilder();
        for (int each = input.read(); each >= 0 && each != '\n'; each = input.read()) {
            boolean blank = each == ' ' || each >= '\t' && each <= '\r';
            if (blank && !word.isEmpty()) {
                break;
            } else if (!blank) {
                word.append((char) each);
            }
        }
        return word.toString();
    }
}
