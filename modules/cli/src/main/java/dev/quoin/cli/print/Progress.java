package dev.quoin.cli.print;

import dev.quoin.cli.text.HumanBytes;
import java.io.Console;
import java.io.PrintStream;
import java.util.Locale;
import java.util.function.LongFunction;

/**
 * Reports the progress of a long operation. On a terminal, it draws a bar that is erased on close. Without a terminal,
 * it prints periodic lines or nothing, depending on which factory method created it.
 */
public final class Progress implements AutoCloseable {
    private static final int WIDTH = 30;
    private static final long SECOND = 1_000_000_000L;

    private final PrintStream out;
    private final String title;
    private final LongFunction<String> unit;
    private final boolean terminal;
    private final long pause;
    private final long began = System.nanoTime();
    private long shown = began;

    @SuppressWarnings("SystemConsoleNull") // Since JDK 25 it is null again without a terminal.
    private Progress(PrintStream out, String title, LongFunction<String> unit, long pauseBetweenLines) {
        this.out = out;
        this.title = title;
        this.unit = unit;
        Console console = System.console();
        this.terminal = console != null && console.isTerminal();
        this.pause = terminal ? SECOND / 5 : pauseBetweenLines;
    }

    /** Creates a reporter that counts bytes. Without a terminal, it prints a line at most every 5 seconds. */
    public static Progress bytes(PrintStream out, String title) {
        return new Progress(out, title, HumanBytes::format, 5 * SECOND);
    }

    /** Creates a reporter that counts items. Without a terminal, it prints a line at most every 5 seconds. */
    public static Progress count(PrintStream out, String title) {
        return new Progress(out, title, Long::toString, 5 * SECOND);
    }

    /** Creates a reporter that counts bytes and prints only on a terminal. */
    public static Progress bytesAtTerminal(PrintStream out, String title) {
        return new Progress(out, title, HumanBytes::format, Long.MAX_VALUE);
    }

    /** Creates a reporter that counts items and prints only on a terminal. */
    public static Progress countAtTerminal(PrintStream out, String title) {
        return new Progress(out, title, Long::toString, Long.MAX_VALUE);
    }

    /** Updates the progress. This method is thread-safe. */
    public synchronized void show(long done, long total) {
        long now = System.nanoTime();
        if (now - shown >= pause) {
            shown = now;
            print(done, Math.max(done, total), (double) (now - began) / SECOND);
        }
    }

    private void print(long done, long total, double seconds) {
        double rate = done / seconds;
        int percent = (int) (100 * done / Math.max(1, total));
        String status = String.format(
                Locale.ROOT, "%d%% of %s, %s/s, %d s left", percent, unit.apply(total), unit.apply((long) rate), (long)
                        ((total - done) / Math.max(1, rate)));
        if (terminal) {
            int filled = WIDTH * percent / 100;
            out.printf("\r%s [%s%s] %s \033[K", title, "=".repeat(filled), " ".repeat(WIDTH - filled), status);
            out.flush();
        } else {
            out.println(title + ": " + status);
        }
    }

    /** Erases the progress bar, if one was drawn. */
    @Override
    public synchronized void close() {
        if (terminal && shown != began) {
            out.print("\r\033[K");
            out.flush();
        }
    }
}
