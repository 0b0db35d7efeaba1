package dev.quoin.junit.log;

import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/** Captures log lines from {@code java.util.logging}. */
final class JulLines extends Handler {
    /** A strong reference, without which the logger and its handler could be garbage collected. */
    private static final Logger LOGGER = Logger.getLogger(LastLines.LOGGERS);

    private final SimpleFormatter formatter = new SimpleFormatter();
    private final LastLines lines;

    private JulLines(LastLines lines) {
        this.lines = lines;
    }

    static void listen(LastLines lines) {
        LOGGER.addHandler(new JulLines(lines));
    }

    /** Enables debug logging, and returns a task that restores the previous level. */
    static Runnable enableDebug() {
        Level previous = LOGGER.getLevel();
        LOGGER.setLevel(Level.FINE);
        return () -> LOGGER.setLevel(previous);
    }

    @Override
    public void publish(LogRecord line) {
        lines.add(line.getInstant() + " " + line.getLevel() + " ["
                + Thread.currentThread().getName() + "] " + formatter.formatMessage(line)
                + (line.getThrown() == null ? "" : ": " + line.getThrown()));
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
