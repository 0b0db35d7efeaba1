package dev.quoin.ctl.command.view;

import dev.quoin.ctl.run.Signals;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.AttributedString;
import org.jline.utils.Display;
import org.jline.utils.InfoCmp.Capability;
import org.jline.utils.NonBlockingReader;

/**
 * A full-screen display that is redrawn in place. Closing it restores the previous screen. If the terminal has no
 * alternate screen, the last frame stays and the prompt appears below it.
 */
final class LiveScreen implements AutoCloseable {
    private static final int CONTROL_C = 3;
    private static final long SLICE_MILLIS = 100;

    private final Terminal terminal;
    private final Attributes before;
    private final CompletableFuture<Integer> signal;
    private final boolean alternate;
    private final Display display;
    private int height;
    private int width;
    private int lastLine;

    LiveScreen() throws IOException {
        terminal = TerminalBuilder.builder().system(true).build();
        before = terminal.enterRawMode();
        // Replace JLine's signal handlers, which would exit without restoring the terminal.
        signal = Signals.take();
        alternate = terminal.puts(Capability.enter_ca_mode);
        display = new Display(terminal, true);
    }

    /** Replaces the screen's content with the given lines, truncated to fit. */
    @SuppressWarnings("deprecation") // JLine's older size accessors, which are not marked for removal.
    void draw(List<String> lines) {
        int columns = Math.max(20, terminal.getWidth());
        int rows = Math.max(3, terminal.getHeight());
        if (columns != width || rows != height) {
            width = columns;
            height = rows;
            display.resize(rows, columns);
            display.clear();
        }
        List<AttributedString> shown = lines.stream()
                .limit(rows - 1L)
                .map(line -> new AttributedString(line.length() > columns ? line.substring(0, columns) : line))
                .toList();
        display.update(shown, 0);
        lastLine = shown.size() - 1;
    }

    /**
     * Waits until the given time has passed, a key is pressed or a signal arrives. Returns false if the command should
     * exit.
     */
    boolean waits(Duration time) throws IOException, InterruptedException {
        long until = System.nanoTime() + time.toNanos();
        while (!signal.isDone() && System.nanoTime() - until < 0) {
            int key = terminal.reader().read(SLICE_MILLIS);
            if (key == NonBlockingReader.EOF) {
                TimeUnit.MILLISECONDS.sleep(SLICE_MILLIS);
            } else if (key >= 0) {
                return key != 'q' && key != 'Q' && key != CONTROL_C;
            }
        }
        return !signal.isDone();
    }

    /** Returns the number of the signal that was received, or 0 if there was none. */
    int signal() {
        return signal.getNow(0);
    }

    @Override
    public void close() throws IOException {
        try (terminal) {
            if (!alternate || !terminal.puts(Capability.exit_ca_mode)) {
                terminal.puts(Capability.cursor_address, Math.max(0, lastLine), 0);
                terminal.writer().println();
            }
            terminal.setAttributes(before);
            terminal.flush();
        }
    }
}
