package dev.quoin.cli.print;

import dev.quoin.cli.text.HumanBytes;
import java.io.Console;
import java.io.PrintStream;
import java.util.Locale;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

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
    private long began = System.nanoTime();
    private long shown = began;
    private @Nullable Timer ticker;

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

    /** Creates a reporter like {@link #bytes} that shows the elapsed time until {@link #show} is first called. */
    public static Progress elapsed(PrintStream out, String title) {
        return bytes(out, title).ticking();
    }

    /** Creates a reporter that shows the elapsed time only on a terminal, for commands whose output programs parse. */
    public static Progress elapsedAtTerminal(PrintStream out, String title) {
        Progress progress = bytesAtTerminal(out, title);
        return progress.terminal ? progress.ticking() : progress;
    }

    private synchronized Progress ticking() {
        long periodMillis = TimeUnit.NANOSECONDS.toMillis(Math.max(SECOND, pause));
        ticker = new Timer("progress", true);
        ticker.schedule(
                new TimerTask() {
                    @Override
                    public void run() {
                        tick();
                    }
                },
                terminal ? 2 * periodMillis : periodMillis,
                periodMillis);
        return this;
    }

    synchronized void tick() {
        if (ticker != null) {
            shown = System.nanoTime();
            printStatus((shown - began) / SECOND + " s elapsed");
        }
    }

    private void printStatus(String status) {
        out.printf(terminal ? "\r%s: %s \033[K" : "%s: %s%n", title, status);
        out.flush();
    }

    /** Updates the progress. The total is 0 if it is unknown. This method is thread-safe. */
    public synchronized void show(long done, long total) {
        long now = System.nanoTime();
        if (ticker != null) {
            // The preparation does not count toward the rate.
            close();
            began = now;
            shown = now;
        }
        if (now - shown >= pause) {
            shown = now;
            print(done, total == 0 ? 0 : Math.max(done, total), (double) (now - began) / SECOND);
        }
    }

    private void print(long done, long total, double seconds) {
        double rate = done / seconds;
        if (total == 0) {
            printStatus(unit.apply(done) + ", " + unit.apply((long) rate) + "/s");
            return;
        }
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

    /** Stops reporting, and erases the progress bar. */
    @Override
    public synchronized void close() {
        if (ticker != null) {
            ticker.cancel();
            ticker = null;
        }
        erase();
    }

    /** Erases the progress bar, if one was drawn, so that the caller can print a line. */
    public synchronized void erase() {
        if (terminal && shown != began) {
            out.print("\r\033[K");
            out.flush();
        }
    }
}
