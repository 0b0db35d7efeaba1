package dev.quoin.junit.log;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.slf4j.LoggerFactory;

/** A bounded buffer of the most recent lines that nodes have logged. This class is thread-safe. */
public final class LastLines {
    /** The common prefix of the names of a node's loggers. */
    static final String LOGGERS = "dev.quoin";

    static final String LOGBACK = "ch.qos.logback.classic.LoggerContext";
    static final String JUL = "org.slf4j.jul.JDK14LoggerFactory";

    private static final int MOST = 300;

    private static final LastLines ALL = new LastLines();

    private final Deque<String> lines = new ArrayDeque<>();
    private long added;

    private LastLines() {}

    /**
     * Returns the process-wide buffer, and starts capturing on the first call. Only Logback and
     * {@code java.util.logging} are supported. Lines that the logging configuration filters out are not captured.
     */
    public static LastLines ofThisProcess() {
        Listening.begin();
        return ALL;
    }

    /**
     * Returns a class name that identifies the logging library. Callers compare names instead of classes, because the
     * classes of an absent library cannot be loaded.
     */
    static String library() {
        return LoggerFactory.getILoggerFactory().getClass().getName();
    }

    /** Installs the capture once per process, through class initialization. */
    private static final class Listening {
        static {
            switch (library()) {
                case LOGBACK -> LogbackLines.listen(ALL);
                case JUL -> JulLines.listen(ALL);
                default -> ALL.add("(log capture is not supported for this logging library)");
            }
        }

        static void begin() {}
    }

    synchronized void add(String line) {
        if (lines.size() == MOST) {
            lines.removeFirst();
        }
        lines.addLast(line);
        added++;
    }

    /** Returns the number of lines that have ever been added. */
    public synchronized long count() {
        return added;
    }

    /** Returns the buffered lines that were added after {@link #count} returned the given number. */
    public synchronized List<String> after(long count) {
        return lines.stream().skip(Math.max(0, lines.size() - (added - count))).toList();
    }

    /** Returns the buffered lines, oldest first. */
    public synchronized String text() {
        return String.join("\n", lines);
    }
}
